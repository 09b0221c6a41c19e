package dev.kaptan.agent.pressure;

import java.util.Arrays;

/** What a node can run out of, under the kubelet's names; the most urgent first. */
public enum Signal {
    MEMORY("memory.available", "memory", Condition.MEMORY_PRESSURE),

    /** What the kernel still has of ids for processes and threads. */
    PIDS("pid.available", "pids", Condition.PID_PRESSURE),

    /** The file system of the agent's data: volumes of Pods and, over the CRI, their logs. */
    NODE_DISK("nodefs.available", "ephemeral-storage", Condition.DISK_PRESSURE),

    /** The file system of the engine's images, often the same one. */
    IMAGE_DISK("imagefs.available", "ephemeral-storage", Condition.DISK_PRESSURE),

    /** Files that the first of them can still hold. */
    NODE_INODES("nodefs.inodesFree", "inodes", Condition.DISK_PRESSURE),

    /** Files that the second of them can still hold. */
    IMAGE_INODES("imagefs.inodesFree", "inodes", Condition.DISK_PRESSURE);

    /** Conditions of a Node that signals lead to. */
    public enum Condition {
        MEMORY_PRESSURE("MemoryPressure"),
        DISK_PRESSURE("DiskPressure"),
        PID_PRESSURE("PIDPressure");

        private final String apiName;

        Condition(String apiName) {
            this.apiName = apiName;
        }

        public String apiName() {
            return apiName;
        }
    }

    private final String apiName;
    private final String resource;
    private final Condition condition;

    Signal(String apiName, String resource, Condition condition) {
        this.apiName = apiName;
        this.resource = resource;
        this.condition = condition;
    }

    static Signal of(String apiName) {
        return Arrays.stream(values())
                .filter(signal -> signal.apiName.equals(apiName))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("unsupported eviction signal " + apiName));
    }

    /** Whether removing images may help. */
    boolean isOfDisk() {
        return condition == Condition.DISK_PRESSURE;
    }

    /** Whether it counts things, not bytes. */
    boolean counts() {
        return this == PIDS || this == NODE_INODES || this == IMAGE_INODES;
    }

    /** What Pods take of, by upstream's name. */
    String resource() {
        return resource;
    }

    Condition condition() {
        return condition;
    }
}
