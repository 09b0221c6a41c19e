package dev.kaptan.agent.stats;

import dev.kaptan.runtime.host.FileSystemUsage;

import org.jspecify.annotations.Nullable;

/**
 * How full a volume is, in the terms of the kubelet's {@code /stats/summary}. What is not known is
 * null.
 */
public record VolumeStats(
        @Nullable Long availableBytes,
        @Nullable Long capacityBytes,
        @Nullable Long usedBytes,
        @Nullable Long inodesFree,
        @Nullable Long inodes,
        @Nullable Long inodesUsed) {

    /** Of a volume that is a file system, or a directory of one that it shares with others. */
    public static VolumeStats of(FileSystemUsage usage) {
        return new VolumeStats(
                usage.availableBytes(),
                usage.capacityBytes(),
                usage.usedBytes(),
                usage.inodesFree(),
                usage.inodes(),
                usage.inodes() - usage.inodesFree());
    }
}
