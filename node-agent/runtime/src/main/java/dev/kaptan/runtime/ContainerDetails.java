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
public record ContainerDetails(
        long memoryCacheBytes,
        long memorySwapBytes,
        @Nullable Throttling throttling,
        List<Disk> disks,
        List<Interface> interfaces) {

    public ContainerDetails {
        Checks.notNegative("memoryCacheBytes", memoryCacheBytes);
        Checks.notNegative("memorySwapBytes", memorySwapBytes);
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
    public record Throttling(long periods, long throttledPeriods, long throttledNanos) {}

    /**
     * What went to and from a device, without what the kernel had in memory.
     *
     * @param device as a path, for example {@code /dev/sda}
     */
    public record Disk(String device, long reads, long writes, long readBytes, long writtenBytes) {}

    /** What a network interface received and sent. */
    public record Interface(String name, Traffic received, Traffic sent) {}

    /** Traffic in one direction. */
    public record Traffic(long bytes, long packets, long errors, long dropped) {

        public static final Traffic NONE = new Traffic(0, 0, 0, 0);
    }
}
