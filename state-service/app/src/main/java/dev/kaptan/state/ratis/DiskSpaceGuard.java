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
 * Rejects writes before the disk is full. After one failed append, Ratis' log accepts nothing until
 * the process restarts.
 *
 * <p>In-flight entries may need another log file, so there must be space for one. Other processes
 * write to the same disk, so a reserve file holds about the same amount again. The reserve is
 * deleted when writes are rejected. Writes resume when there is space for both.
 */
final class DiskSpaceGuard {

    private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceGuard.class);

    /** An upper bound on the size of in-flight entries. */
    private static final long IN_FLIGHT_BYTES = 4 << 20;

    /** The part of the reserve for the small files that Ratis rewrites. */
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
     * Called before every entry. A {@link java.nio.file.FileStore} would read the mount table each
     * time, which takes as long as a disk sync.
     */
    static long usable(Path directory) throws IOException {
        long usable = directory.toFile().getUsableSpace();
        if (usable == 0 && !Files.isDirectory(directory)) {
            throw new NoSuchFileException(directory.toString());
        }
        return usable;
    }

    /** Creates the reserve file, or releases it if startup itself needs the space. */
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
     * Releases the reserve if the space is needed. Call this before entries that no client sent,
     * such as a new leader's first entry, which may need a new log file.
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
     * Returns whether writes are accepted and the given bytes fit in addition to in-flight entries.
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
