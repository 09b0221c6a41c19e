package dev.kaptan.agent.stats;

import dev.kaptan.linux.FileSystemUsage;

import org.jspecify.annotations.Nullable;

/** The usage of a volume, as in the kubelet's {@code /stats/summary}. Unknown values are null. */
public record VolumeStats(
        @Nullable Long availableBytes,
        @Nullable Long capacityBytes,
        @Nullable Long usedBytes,
        @Nullable Long inodesFree,
        @Nullable Long inodes,
        @Nullable Long inodesUsed) {

    /** Returns the stats of a volume, given the usage of the file system that contains it. */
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
