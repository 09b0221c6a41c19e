package dev.kaptan.agent.eviction;

import java.util.Arrays;

/** What a node can run out of, under the kubelet's names; the most urgent first. */
public enum EvictionSignal {
    MEMORY("memory.available", "memory", PressureCondition.MEMORY_PRESSURE),

    /** What the kernel still has of ids for processes and threads. */
    PIDS("pid.available", "pids", PressureCondition.PID_PRESSURE),

    /** The file system of the agent's data: volumes of Pods and, over the CRI, their logs. */
    NODE_DISK("nodefs.available", "ephemeral-storage", PressureCondition.DISK_PRESSURE),

    /** The file system of the engine's images, often the same one. */
    IMAGE_DISK("imagefs.available", "ephemeral-storage", PressureCondition.DISK_PRESSURE),

    /** Files that the first of them can still hold. */
    NODE_INODES("nodefs.inodesFree", "inodes", PressureCondition.DISK_PRESSURE),

    /** Files that the second of them can still hold. */
    IMAGE_INODES("imagefs.inodesFree", "inodes", PressureCondition.DISK_PRESSURE);

    /** Conditions of a Node that signals lead to. */
    public enum PressureCondition {
        MEMORY_PRESSURE("MemoryPressure"),
        DISK_PRESSURE("DiskPressure"),
        PID_PRESSURE("PIDPressure");

        private final String apiName;

        PressureCondition(String apiName) {
            this.apiName = apiName;
        }

        public String apiName() {
            return apiName;
        }
    }

    private final String apiName;
    private final String resource;
    private final PressureCondition condition;

    EvictionSignal(String apiName, String resource, PressureCondition condition) {
        this.apiName = apiName;
        this.resource = resource;
        this.condition = condition;
    }

    static EvictionSignal of(String apiName) {
        return Arrays.stream(values())
                .filter(signal -> signal.apiName.equals(apiName))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("unsupported eviction signal " + apiName));
    }

    /** Whether removing images may help. */
    boolean isOfDisk() {
        return condition == PressureCondition.DISK_PRESSURE;
    }

    /** Whether it counts things, not bytes. */
    boolean counts() {
        return this == PIDS || this == NODE_INODES || this == IMAGE_INODES;
    }

    /** What Pods take of, by upstream's name. */
    String resource() {
        return resource;
    }

    PressureCondition condition() {
        return condition;
    }
}
