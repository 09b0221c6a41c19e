package dev.kaptan.state.ratis;

import dev.kaptan.state.log.ReplicatedLogException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Rejects writes before the disk is full, because after one failed append Ratis' log accepts
 * nothing until the process restarts.
 *
 * <p>Writes require enough free space for in-flight entries and one more log file. A reserve file
 * of about the same size guards against other processes filling the disk. When space runs low, the
 * reserve is deleted and writes are rejected. Writes resume once the reserve can be recreated with
 * the required space still free.
 */
final class DiskSpaceGuard {

    private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceGuard.class);

    /** An upper bound on the size of in-flight entries. */
    private static final long IN_FLIGHT_BYTES = 4 << 20;

    /** The extra space in the reserve file for the metadata files that Ratis rewrites. */
    private static final long SMALL_FILES_BYTES = 1 << 20;

    private static final int CHUNK = 1 << 20;

    private final ReentrantLock lock = new ReentrantLock();
    private final Path directory;
    private final Path reserve;
    private final long segmentBytes;
    private final long reserveBytes;
    private final UsableSpaceProbe spaceProbe;
    private volatile boolean reserved;

    /** Reports how many bytes can still be written under a directory. */
    interface UsableSpaceProbe {
        long usable(Path directory) throws IOException;
    }

    DiskSpaceGuard(Path directory, long segmentBytes, UsableSpaceProbe spaceProbe) {
        this.directory = directory;
        this.reserve = directory.resolve("reserve");
        this.segmentBytes = segmentBytes;
        this.reserveBytes = segmentBytes + SMALL_FILES_BYTES;
        this.spaceProbe = spaceProbe;
    }

    /**
     * Returns the usable disk space in bytes. This runs before every entry, so it avoids {@link
     * java.nio.file.FileStore}, which reads the mount table each time and is as slow as a disk
     * sync.
     */
    static long usable(Path directory) throws IOException {
        long usable = directory.toFile().getUsableSpace();
        if (usable == 0 && !Files.isDirectory(directory)) {
            throw new NoSuchFileException(directory.toString());
        }
        return usable;
    }

    /** Creates the reserve file, or deletes it if the member needs that space to start. */
    void initialize() throws IOException {
        Files.createDirectories(directory);
        lock.lock();
        try {
            reserved = Files.exists(reserve) && Files.size(reserve) == reserveBytes;
            if (reserved && free() < needed()) {
                releaseReserve();
            } else if (!reserved && free() >= needed() + reserveBytes) {
                createReserve();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Throws {@link ReplicatedLogException} if the next entry might not fit on the disk. */
    void requireSpace() {
        try {
            if (!hasSpaceFor(0)) {
                throw ReplicatedLogException.noSpace();
            }
        } catch (IOException e) {
            throw ReplicatedLogException.stopped(e);
        }
    }

    /**
     * Deletes the reserve file if disk space is low. Call this before Raft appends an entry of its
     * own, such as a new leader's first entry, which may need a new log file.
     */
    void releaseReserveIfLow() {
        lock.lock();
        try {
            releaseReserveIfNeeded();
        } catch (IOException e) {
            LOG.warn("{}: cannot determine the free disk space", directory, e);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns whether {@code bytes} more fit on the disk in addition to in-flight entries. Returns
     * false while writes are suspended for lack of space.
     */
    boolean hasSpaceFor(long bytes) throws IOException {
        long free = free();
        if (reserved && free >= needed()) {
            return free >= needed() + bytes;
        }
        return updateReserve() && free() >= needed() + bytes;
    }

    /** Returns whether a snapshot of about this size leaves enough free space. */
    boolean fitsSnapshot(long bytes) throws IOException {
        return free() >= needed() + bytes;
    }

    private boolean updateReserve() throws IOException {
        lock.lock();
        try {
            if (reserved) {
                releaseReserveIfNeeded();
            } else if (free() >= needed() + reserveBytes) {
                createReserve();
                LOG.info("{}: disk space is available again, accepting writes", directory);
            }
            return reserved;
        } finally {
            lock.unlock();
        }
    }

    private long free() throws IOException {
        return spaceProbe.usable(directory);
    }

    private long needed() {
        return segmentBytes + IN_FLIGHT_BYTES;
    }

    private void releaseReserveIfNeeded() throws IOException {
        long free = free();
        if (reserved && free < needed()) {
            releaseReserve();
            LOG.error(
                    "{}: only {} MB are free on this disk, rejecting writes until {} MB are free;"
                            + " free up disk space",
                    directory,
                    free >> 20,
                    (needed() + reserveBytes) >> 20);
        }
    }

    private void releaseReserve() throws IOException {
        reserved = false;
        Files.deleteIfExists(reserve);
    }

    private void createReserve() throws IOException {
        try (var out =
                Files.newOutputStream(
                        reserve,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE)) {
            var zeros = new byte[CHUNK];
            for (long left = reserveBytes; left > 0; left -= zeros.length) {
                out.write(zeros, 0, (int) Math.min(left, zeros.length));
            }
            reserved = true;
        } catch (IOException full) {
            LOG.debug("could not create the reserve file", full);
            releaseReserve();
        }
    }
}
