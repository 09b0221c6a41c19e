package dev.kaptan.agent.copy;

import dev.kaptan.agent.tree.FileStat;
import dev.kaptan.linux.NativeFileDescriptor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Decides which files are copied while their users keep running, so that those are paused only for
 * the rest. Not thread-safe.
 *
 * <p>Such a copy is used if its source still has the same name, inode, ctime and size. That proves
 * something only if the next change gives another ctime. So the ctime must be older than the
 * granularity of the timestamps, and the file system must have been synced since: a write through a
 * shared mapping updates the ctime only if the page is clean.
 */
public final class Precopy {

    /** The file systems on which a write to a clean mapped page updates the ctime. */
    private static final Set<String> FILE_SYSTEMS = Set.of("ext4", "xfs", "btrfs");

    /** More than the granularity of any of their timestamps, which is at most a second. */
    static final Duration MIN_AGE = Duration.ofSeconds(2);

    /** The later ones copy what has changed, or has become old enough, during the earlier. */
    private static final int MAX_PASSES = 3;

    /** Calls {@link DirectoryCopier#precopy} once for each directory. */
    public interface Pass {
        void run(Precopy precopy) throws IOException;
    }

    private final InstantSource clock;

    /** For each device, what {@link #changedBefore} was at its last sync. */
    private final Map<Long, Instant> synced = new HashMap<>();

    private long freeBytes;
    private Instant changedBefore = Instant.MIN;
    private boolean advanced;

    /** Uses at most a quarter of the heap, at about 60 bytes for each file. */
    public Precopy() {
        this(InstantSource.system(), Runtime.getRuntime().maxMemory() / 4);
    }

    Precopy(InstantSource clock, long maxBytes) {
        this.clock = clock;
        freeBytes = maxBytes;
    }

    /** Repeats a pass until it finds nothing to copy, a few times at most. */
    public void run(Pass pass) throws IOException {
        int passes = 0;
        do {
            advanced = false;
            changedBefore = clock.instant().minus(MIN_AGE);
            pass.run(this);
        } while (advanced && ++passes < MAX_PASSES);
    }

    static boolean isSupported(Path directory) throws IOException {
        return FILE_SYSTEMS.contains(Files.getFileStore(directory).type());
    }

    /**
     * Returns whether a file can be copied now.
     *
     * @param directory is on the file's device
     */
    boolean admits(FileStat file, NativeFileDescriptor directory) throws IOException {
        var changed = file.changed().toInstant();
        if (!changed.isBefore(changedBefore)) {
            return false;
        }
        if (!changed.isBefore(synced.getOrDefault(file.key().device(), Instant.MIN))) {
            directory.sync();
            synced.put(file.key().device(), changedBefore);
        }
        return true;
    }

    /** Notes that this pass has copied a file. */
    void advance() {
        advanced = true;
    }

    /** Returns whether that much more heap may be used to remember what has been copied. */
    boolean reserve(int bytes) {
        freeBytes -= bytes;
        return freeBytes >= 0;
    }
}
