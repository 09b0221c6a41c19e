package dev.kaptan.standalone.datadir;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.linux.NativeFileDescriptor;
import dev.kaptan.standalone.platform.Platform;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;

/**
 * Disk space that is set aside so that a cluster on a full disk can still start and delete the Pod
 * that fills it (ADR 78). It is released one slice at a time and only when needed, because that Pod
 * may take whatever becomes free.
 */
public record DiskReserve(Path dataDirectory) {

    public static final int SLICES = 8;

    /** Enough for the store to accept writes again: two log files and the entries in flight. */
    private static final long SLICE_BYTES = 32L << 20;

    /**
     * With less, the store rejects every write: one log file of 8 MiB, and the entries in flight.
     */
    private static final long WRITABLE_BYTES = 12L << 20;

    private static final long FULL_BELOW_BYTES = 100L << 20;

    /** With less, a Node has DiskPressure by default (ADR 30). */
    public static final long PRESSURE_BELOW_BYTES = 1L << 30;

    private Path slice(int index) {
        return new DataDirectoryLayout(dataDirectory).reserve().resolve(Integer.toString(index));
    }

    private long free() {
        return Files.isDirectory(dataDirectory)
                ? dataDirectory.toFile().getUsableSpace()
                : Long.MAX_VALUE;
    }

    /** Returns whether the store rejects writes, or is about to. */
    public boolean isDiskFull() {
        return free() < FULL_BELOW_BYTES;
    }

    /** Returns what a user should know if the disk is full, and otherwise null. */
    public @Nullable String problem() {
        return isDiskFull()
                ? ("the disk of %s is full (%d MiB are free), so writes may be rejected: delete the"
                                + " Pod that fills it, or free space")
                        .formatted(dataDirectory, free() >> 20)
                : null;
    }

    /** Returns a warning if the disk has too little space for Pods, and otherwise null. */
    public @Nullable String pressureWarning() {
        return pressureWarning(free());
    }

    /** The missing slices count as used, because the first start allocates them afterwards. */
    @Nullable String pressureWarning(long free) {
        long missing = IntStream.range(0, SLICES).filter(i -> !Files.exists(slice(i))).count();
        return free - missing * SLICE_BYTES < PRESSURE_BELOW_BYTES
                        && !ClusterMetadata.read(dataDirectory).isSimulated()
                ? ("the disk of %s has only %d MiB free, so DiskPressure keeps new Pods from"
                                + " starting: free 2 GiB, and wait five minutes or restart")
                        .formatted(dataDirectory, free >> 20)
                : null;
    }

    /** Allocates the missing slices that the disk can spare. Writes no data. */
    public void refill() throws IOException {
        for (int i = 0; i < SLICES && Platform.current().isContainerHost(); i++) {
            if (!Files.exists(slice(i)) && free() > FULL_BELOW_BYTES + 2 * SLICE_BYTES) {
                Files.createDirectories(slice(i).resolveSibling(""));
                try (var file = NativeFileDescriptor.create(slice(i))) {
                    file.allocate(SLICE_BYTES);
                }
            }
        }
    }

    /**
     * Frees one slice, unless the disk has that much free.
     *
     * @param keep the number of slices that must remain
     * @return whether a slice was freed
     */
    public boolean release(int keep) {
        for (int i = SLICES - 1; i >= keep && free() < SLICE_BYTES; i--) {
            if (slice(i).toFile().delete()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Frees the space that a start needs.
     *
     * @throws StartupException if the disk is full even so
     */
    public void requireSpaceToStart() {
        if (!release(0) && free() < WRITABLE_BYTES) {
            throw new StartupException(
                    ("the disk of %s is full (%d MiB are free): free at least %d MiB and start"
                                    + " again. The cluster's data is not damaged by this")
                            .formatted(dataDirectory, free() >> 20, FULL_BELOW_BYTES >> 20),
                    null);
        }
    }
}
