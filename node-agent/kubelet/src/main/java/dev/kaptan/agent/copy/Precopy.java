package dev.kaptan.agent.copy;

import dev.kaptan.agent.tree.FileStat;
import dev.kaptan.linux.NativeFileDescriptor;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Copies of files that were made while their users kept running. A later, consistent copy takes
 * over those whose source has not changed, so that the users are paused only for the rest. Not
 * thread-safe.
 *
 * <p>A file counts as unchanged if its inode has the same ctime and size. A write through a shared
 * mapping updates the ctime only if the page is clean, so the file system is synced first, and only
 * files that had not changed for a while before that are copied.
 */
public final class Precopy {

    /** The file systems on which a write to a clean mapped page updates the ctime. */
    private static final Set<String> FILE_SYSTEMS = Set.of("ext4", "xfs", "btrfs");

    /** More than the granularity of any of their timestamps, which is at most a second. */
    private static final Duration MIN_AGE = Duration.ofSeconds(2);

    /** Bounds the memory for the copies' paths, in characters. Further files are copied later. */
    private static final long MAX_PATH_CHARACTERS = 8 << 20;

    private static final int ENTRY_OVERHEAD_CHARACTERS = 150;

    private final Map<FileStat, Path> copies = new HashMap<>();
    private final FileTime changedBefore;
    private long pathCharacters;

    Precopy(Instant changedBefore) {
        this.changedBefore = FileTime.from(changedBefore);
    }

    /** Returns a precopy without any file. */
    public static Precopy none() {
        return new Precopy(Instant.MIN);
    }

    /** Syncs the file system of a directory, and returns a precopy that accepts its older files. */
    public static Precopy begin(Path directory) throws IOException {
        if (!isSupported(directory)) {
            return none();
        }
        var precopy = new Precopy(Instant.now().minus(MIN_AGE));
        try (var opened = NativeFileDescriptor.read(directory)) {
            opened.sync();
        }
        return precopy;
    }

    static boolean isSupported(Path directory) throws IOException {
        return FILE_SYSTEMS.contains(Files.getFileStore(directory).type());
    }

    /** Returns whether a regular file is worth copying now. */
    boolean accepts(FileStat file) {
        return file.changed().compareTo(changedBefore) < 0
                && pathCharacters < MAX_PATH_CHARACTERS
                && !copies.containsKey(file);
    }

    /**
     * @param source as it was before the copy began
     */
    void add(FileStat source, Path copy) {
        pathCharacters += ENTRY_OVERHEAD_CHARACTERS + copy.toString().length();
        copies.put(source, copy);
    }

    /** Hands over the copy of this version of a file, or returns null if there is none. */
    @Nullable Path take(FileStat source) {
        return copies.remove(source);
    }
}
