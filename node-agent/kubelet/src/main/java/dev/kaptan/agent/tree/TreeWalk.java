package dev.kaptan.agent.tree;

import dev.kaptan.linux.DirectoryEntry;
import dev.kaptan.linux.FileName;
import dev.kaptan.linux.NativeFileDescriptor;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Objects;

/**
 * The position of a depth-first walk through a tree that may change meanwhile. Neither the stack,
 * the file descriptors nor the paths grow with the depth.
 */
public final class TreeWalk implements AutoCloseable {
    /** Deeper directories are closed while the walk is below them, and reopened through "..". */
    private static final int OPEN_LEVELS = 32;

    /** Bounds the heap that a volume can take: levels, and names in closed directories. */
    private static final int MAX_REMEMBERED = 200_000;

    private final Deque<Level> levels = new ArrayDeque<>();
    private int remembered;

    private static final class Level {
        final FileStat stat;
        final Deque<Path> names = new ArrayDeque<>(0);
        @Nullable NativeFileDescriptor directory;
        @Nullable DirectoryStream<Path> stream;
        @Nullable Iterator<Path> unread;

        Level(NativeFileDescriptor directory, FileStat stat) {
            this.directory = directory;
            this.stat = stat;
        }

        @Nullable Path read() throws IOException {
            try {
                return unread != null && unread.hasNext() ? unread.next().getFileName() : null;
            } catch (DirectoryIteratorException e) {
                throw e.getCause();
            }
        }

        void close() throws IOException {
            unread = null;
            if (directory != null) {
                directory.close();
                directory = null;
            }
            if (stream != null) {
                stream.close();
                stream = null;
            }
        }
    }

    /**
     * Descends into a directory, and takes over its descriptor.
     *
     * @param withEntries false to treat it as empty
     */
    public void enter(NativeFileDescriptor directory, FileStat stat, boolean withEntries)
            throws IOException {
        var parent = levels.size() > OPEN_LEVELS ? levels.getLast() : null;
        var level = new Level(directory, stat);
        levels.addLast(level);
        remember();
        if (parent != null) {
            for (var name = parent.read(); name != null; name = parent.read()) {
                parent.names.add(name);
                remember();
            }
            parent.close();
        }
        if (withEntries) {
            level.stream = Files.newDirectoryStream(directory.path());
            level.unread = level.stream.iterator();
        }
    }

    private void remember() throws IOException {
        if (++remembered > MAX_REMEMBERED) {
            throw new IOException("its deepest directories have too many levels and entries");
        }
    }

    /** Returns the next entry of the current directory, or null after the last. */
    public @Nullable Path next() throws IOException {
        var name = nextName();
        return name == null ? null : directory().resolve(name);
    }

    /** Like {@link #next}, for calls that are relative to the directory's descriptor. */
    public @Nullable DirectoryEntry nextEntry() throws IOException {
        var name = nextName();
        return name == null ? null : descriptor().entry(FileName.of(name));
    }

    private @Nullable Path nextName() throws IOException {
        var level = levels.getLast();
        var name = level.names.poll();
        if (name == null) {
            name = level.read();
        } else {
            remembered--;
        }
        return name;
    }

    /** Returns to the parent of the current directory. */
    public void leave() throws IOException {
        var up = directory().resolve("..");
        var left = levels.removeLast();
        remembered--;
        try {
            var parent = levels.peekLast();
            if (parent != null && parent.directory == null) {
                parent.directory = NativeFileDescriptor.read(up);
                if (!FileStat.of(directory()).key().equals(parent.stat.key())) {
                    throw new IOException("a directory was moved during the copy");
                }
            }
        } finally {
            left.close();
        }
    }

    /** Returns the current directory, as a path through its file descriptor. */
    public Path directory() {
        return descriptor().path();
    }

    /** Returns the current directory, which the walk closes. */
    public NativeFileDescriptor descriptor() {
        return Objects.requireNonNull(levels.getLast().directory);
    }

    public FileStat stat() {
        return levels.getLast().stat;
    }

    /** Returns 1 in the root, and 0 once that has been left. */
    public int depth() {
        return levels.size();
    }

    @Override
    public void close() throws IOException {
        for (var level : levels) {
            level.close();
        }
    }
}
