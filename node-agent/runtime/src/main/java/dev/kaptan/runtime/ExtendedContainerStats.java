package dev.kaptan.runtime;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * What a container has done beside its {@link ContainerUsage}, as the kernel counts it.
 *
 * @param memoryCacheBytes files that are kept in memory
 * @param throttling null where no limit of CPU is set
 * @param disks one for each device; empty where the kernel does not count them
 * @param interfaces of the network that all containers of the Pod share, without loopback
 */
public record ExtendedContainerStats(
        long memoryCacheBytes,
        long memorySwapBytes,
        @Nullable CpuThrottling throttling,
        List<DiskIoStats> disks,
        List<InterfaceStats> interfaces) {

    public ExtendedContainerStats {
        ArgumentChecks.notNegative("memoryCacheBytes", memoryCacheBytes);
        ArgumentChecks.notNegative("memorySwapBytes", memorySwapBytes);
        disks = List.copyOf(disks);
        interfaces = List.copyOf(interfaces);
    }

    /**
     * How the limit of CPU was felt.
     *
     * @param periods in which the container had work
     * @param throttledPeriods in which it had to wait for the next one
     * @param throttledNanos time that it waited so
     */
    public record CpuThrottling(long periods, long throttledPeriods, long throttledNanos) {}

    /**
     * What went to and from a device, without what the kernel had in memory.
     *
     * @param device as a path, for example {@code /dev/sda}
     */
    public record DiskIoStats(String device, long reads, long writes, long readBytes, long writtenBytes) {}

    /** What a network interface received and sent. */
    public record InterfaceStats(String name, TrafficCounters received, TrafficCounters sent) {}

    /** Traffic in one direction. */
    public record TrafficCounters(long bytes, long packets, long errors, long dropped) {

        public static final TrafficCounters NONE = new TrafficCounters(0, 0, 0, 0);
    }
}
