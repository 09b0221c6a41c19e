package dev.kaptan.agent.eviction;

import java.util.Arrays;

/** The kubelet's eviction signals, most urgent first. */
public enum EvictionSignal {
    MEMORY("memory.available", "memory", PressureCondition.MEMORY_PRESSURE),

    /** The PIDs still available for processes and threads. */
    PIDS("pid.available", "pids", PressureCondition.PID_PRESSURE),

    /** The free space for the agent's data: Pod volumes and, with a CRI runtime, container logs. */
    NODE_DISK("nodefs.available", "ephemeral-storage", PressureCondition.DISK_PRESSURE),

    /** The free space for container images, often on the same file system as the agent's data. */
    IMAGE_DISK("imagefs.available", "ephemeral-storage", PressureCondition.DISK_PRESSURE),

    /** The free inodes of the node file system. */
    NODE_INODES("nodefs.inodesFree", "inodes", PressureCondition.DISK_PRESSURE),

    /** The free inodes of the image file system. */
    IMAGE_INODES("imagefs.inodesFree", "inodes", PressureCondition.DISK_PRESSURE);

    /** The Node conditions that eviction signals cause. */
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

    /** Returns whether the signal concerns a disk, so that removing images may help. */
    boolean isDiskSignal() {
        return condition == PressureCondition.DISK_PRESSURE;
    }

    /** Returns whether the signal is a count rather than a number of bytes. */
    boolean isCount() {
        return this == PIDS || this == NODE_INODES || this == IMAGE_INODES;
    }

    /** Returns the name of the starved resource in eviction messages, such as {@code memory}. */
    String resource() {
        return resource;
    }

    PressureCondition condition() {
        return condition;
    }
}
