package dev.kaptan.agent.copy;

import dev.kaptan.linux.NativeFileDescriptor;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotLinkException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;

/**
 * Copies a directory that containers may modify concurrently, possibly maliciously. Each file is
 * opened relative to its parent's file descriptor and compared with an earlier stat, so replacing
 * it with a symlink cannot escape the volume.
 *
 * <p>Preserves owners, modes, times, holes, hard links and user xattrs; symlinks are copied as they
 * are. Uses reflinks where the file system supports them. Skips pipes, sockets, devices and mounts
 * below the directory.
 */
public final class DirectoryCopier {
    private static final int MAX_DEPTH = 500;
    private static final int MAX_ATTEMPTS = 100;

    /** Approximate memory limit, in bytes, for tracking hard links. */
    private static final long MAX_HARD_LINK_TABLE_BYTES = 32 << 20;

    private static final int ENTRY_OVERHEAD_BYTES = 200;
    private static final long CHUNK_BYTES = 32 << 20;
    private static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    /** Called before each file and each large chunk; throws to abort the copy. */
    public interface AbortCheck {
        void check() throws IOException;
    }

    private final AbortCheck abortCheck;
    private final UserXattrCopier xattrCopier;
    private final Map<FileStat.InodeKey, Path> linked = new HashMap<>();
    private long hardLinkTableBytes;
    private final long device;
    private final Precopy precopy;

    /** Whether this copy fills the precopy, rather than using it. */
    private final boolean early;

    private DirectoryCopier(
            AbortCheck abortCheck,
            UserXattrCopier xattrCopier,
            long device,
            Precopy precopy,
            boolean early) {
        this.precopy = precopy;
        this.early = early;
        this.abortCheck = abortCheck;
        this.xattrCopier = xattrCopier;
        this.device = device;
    }

    /**
     * Copies a directory tree.
     *
     * @param source a directory that containers cannot replace
     * @param target a path that does not exist yet and that containers cannot access
     * @throws IOException at the first file that cannot be copied; the partial copy remains
     */
    static void copy(Path source, Path target, AbortCheck abortCheck) throws IOException {
        copyWithoutSync(source, target, Precopy.none(), abortCheck);
        try (var done = NativeFileDescriptor.read(target)) {
            done.sync();
        }
    }

    /**
     * Like {@link #copy}, but the caller must sync the file system before it relies on the copy.
     *
     * @param precopy supplies the files that have not changed since {@link #precopy}; its directory
     *     must be removed afterwards
     */
    public static void copyWithoutSync(
            Path source, Path target, Precopy precopy, AbortCheck abortCheck) throws IOException {
        copyTree(source, target, precopy, false, abortCheck);
    }

    /**
     * Copies the files that are unlikely to change, and adds them to a precopy.
     *
     * @param target a temporary directory on the file system of the final copy, as for {@link
     *     #copy}
     */
    public static void precopy(Path source, Path target, Precopy precopy, AbortCheck abortCheck)
            throws IOException {
        copyTree(source, target, precopy, true, abortCheck);
    }

    private static void copyTree(
            Path source, Path target, Precopy precopy, boolean early, AbortCheck abortCheck)
            throws IOException {
        try (var held = NativeFileDescriptor.openPath(source)) {
            if (held == null) {
                throw new NoSuchFileException(source.toString());
            }
            var stat = FileStat.of(held.path());
            var users = UserXattrCopier.between(source, target.resolveSibling(""));
            var copy = new DirectoryCopier(abortCheck, users, stat.key().device(), precopy, early);
            copy.copyDirectory(held, stat, target, target, 0);
        }
    }

    /**
     * Copies a directory recursively.
     *
     * @param to the target, as a path through its parent's file descriptor
     * @param fullPath the real path of the target
     */
    private void copyDirectory(
            NativeFileDescriptor from, FileStat stat, Path to, Path fullPath, int depth)
            throws IOException {
        if (depth > MAX_DEPTH) {
            throw new IOException("directories are nested deeper than " + MAX_DEPTH);
        }
        Files.createDirectory(to, OWNER_ONLY);
        try (var into = NativeFileDescriptor.openPath(to)) {
            if (into == null) {
                throw new NoSuchFileException(fullPath.toString());
            }
            if (stat.key().device() == device) {
                copyEntries(from, into, fullPath, depth);
            }
            copyMetadata(from, stat, into.path());
        }
    }

    /**
     * Records a hard-linked file; fails above a memory limit, so that a volume cannot exhaust the
     * agent's heap.
     */
    private void recordHardLink(FileStat.InodeKey key, Path fullPath) throws IOException {
        hardLinkTableBytes += ENTRY_OVERHEAD_BYTES + 2L * fullPath.toString().length();
        if (hardLinkTableBytes > MAX_HARD_LINK_TABLE_BYTES) {
            throw new IOException("too many files have hard links");
        }
        linked.put(key, fullPath);
    }

    private void copyEntries(
            NativeFileDescriptor from, NativeFileDescriptor into, Path fullPath, int depth)
            throws IOException {
        try (var entries = Files.newDirectoryStream(from.path())) {
            for (var entry : entries) {
                abortCheck.check();
                var name = entry.getFileName();
                copyEntry(entry, into.path().resolve(name), fullPath.resolve(name), depth + 1);
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }

    /** Copies one directory entry, and retries if it is replaced during the copy. */
    private void copyEntry(Path from, Path to, Path fullPath, int depth) throws IOException {
        for (int tries = 0; tries < MAX_ATTEMPTS; tries++) {
            try {
                var stat = FileStat.ofLink(from);
                if (stat.isLink()
                        ? copySymlink(from, stat, to)
                        : copyFile(from, stat, to, fullPath, depth)) {
                    return;
                }
            } catch (NoSuchFileException gone) {
                if (!Files.exists(from, LinkOption.NOFOLLOW_LINKS)) {
                    return;
                }
            }
        }
        throw new IOException(from.getFileName() + " keeps being replaced");
    }

    /** Copies a symlink. Returns false if the source is no longer a symlink. */
    private static boolean copySymlink(Path from, FileStat stat, Path to) throws IOException {
        try {
            Files.createSymbolicLink(to, Files.readSymbolicLink(from));
        } catch (NotLinkException replaced) {
            return false;
        }
        stat.copyOwnerTo(to);
        return true;
    }

    private boolean copyFile(Path from, FileStat stat, Path to, Path fullPath, int depth)
            throws IOException {
        if (!stat.isDirectory() && !stat.isRegular()) {
            return true;
        }
        try (var held = NativeFileDescriptor.openPath(from)) {
            if (held == null || !FileStat.of(held.path()).key().equals(stat.key())) {
                return false;
            }
            if (stat.isDirectory()) {
                copyDirectory(held, stat, to, fullPath, depth);
            } else if (early) {
                if (precopy.accepts(stat)) {
                    copyContent(held, to);
                    copyMetadata(held, stat, to);
                    precopy.add(stat, fullPath);
                }
            } else if (!linkIfAlreadyCopied(stat, to)) {
                if (!precopy.linkTo(stat, to)) {
                    copyContent(held, to);
                    copyMetadata(held, stat, to);
                }
                if (stat.links() > 1) {
                    recordHardLink(stat.key(), fullPath);
                }
            }
            return true;
        }
    }

    private boolean linkIfAlreadyCopied(FileStat stat, Path to) throws IOException {
        var first = stat.links() > 1 ? linked.get(stat.key()) : null;
        if (first == null) {
            return false;
        }
        Files.createLink(to, first);
        return true;
    }

    private void copyMetadata(NativeFileDescriptor from, FileStat stat, Path to)
            throws IOException {
        xattrCopier.copy(from.path(), to);
        stat.copyOwnerTo(to);
        Files.setAttribute(to, "unix:mode", stat.mode());
        Files.getFileAttributeView(to, BasicFileAttributeView.class)
                .setTimes(stat.modified(), null, null);
    }

    private void copyContent(NativeFileDescriptor held, Path to) throws IOException {
        try (var from = NativeFileDescriptor.read(held.path());
                var into = NativeFileDescriptor.create(to)) {
            if (!into.cloneFrom(from)) {
                copyChunks(from, into);
            }
        }
    }

    /** Copies a file's data, skipping holes. Data appended during the copy is not copied. */
    private void copyChunks(NativeFileDescriptor from, NativeFileDescriptor into)
            throws IOException {
        try (var source = FileChannel.open(from.path(), StandardOpenOption.READ);
                var target = FileChannel.open(into.path(), StandardOpenOption.WRITE)) {
            long size = source.size();
            into.resize(size);
            long at = from.seekData(0);
            while (at >= 0 && at < size) {
                abortCheck.check();
                long end = Math.min(Math.min(from.seekHole(at), size), at + CHUNK_BYTES);
                long copied = source.transferTo(at, end - at, target.position(at));
                if (copied <= 0) {
                    return; // the file was truncated
                }
                at = from.seekData(at + copied);
            }
        }
    }
}
