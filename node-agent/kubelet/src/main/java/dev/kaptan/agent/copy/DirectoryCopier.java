package dev.kaptan.agent.copy;

import dev.kaptan.agent.tree.FileStat;
import dev.kaptan.agent.tree.TreeWalk;
import dev.kaptan.agent.volume.SafeTreeRemover;
import dev.kaptan.linux.NativeFileDescriptor;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotLinkException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * Copies a directory that containers may modify concurrently, possibly maliciously. Each file is
 * opened relative to its parent's file descriptor and compared with an earlier stat, so replacing
 * it with a symlink cannot escape the volume.
 *
 * <p>Preserves owners, modes, ACLs, file capabilities, times, holes, hard links and user xattrs;
 * symlinks are copied as they are. Uses reflinks where the file system supports them. Skips pipes,
 * sockets, devices and mounts below the directory.
 */
public final class DirectoryCopier {

    private static final int MAX_ATTEMPTS = 100;

    private static final long CHUNK_BYTES = 32 << 20;
    private static final List<String> FILE_PERMISSIONS =
            List.of("system.posix_acl_access", "security.capability");
    private static final List<String> DIRECTORY_PERMISSIONS =
            List.of("system.posix_acl_access", "system.posix_acl_default");
    private static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    /** Called before each file and each large chunk; throws to abort the copy. */
    public interface AbortCheck {
        void check() throws IOException;
    }

    private final AbortCheck abortCheck;
    private final UserXattrCopier xattrCopier;
    private final TreeWalk source;
    private final long device;

    /**
     * Has a link to the copy of each file with several names, so that no table or path is needed.
     */
    private final Path links;

    /** The copy of the source's current directory. */
    private NativeFileDescriptor into;

    private final Precopy precopy;

    /** Whether this copy fills the precopy, rather than using it. */
    private final boolean early;

    private long precopied;

    private DirectoryCopier(
            TreeWalk source, Path target, Precopy precopy, boolean early, AbortCheck abortCheck)
            throws IOException {
        this.source = source;
        this.precopy = precopy;
        this.early = early;
        this.abortCheck = abortCheck;
        xattrCopier = UserXattrCopier.between(source.directory(), target);
        device = source.stat().key().device();
        links = target.resolve("..links-" + System.nanoTime());
        into = open(target);
    }

    /**
     * Copies a directory tree. The caller must sync the file system before it relies on the copy.
     *
     * @param source a directory that containers cannot replace
     * @param target a path that does not exist yet and that containers cannot access
     * @param precopy supplies the files that have not changed since {@link #precopy}; its directory
     *     must be removed afterwards
     * @throws IOException at the first file that cannot be copied; the partial copy remains
     */
    public static void copyWithoutSync(
            Path source, Path target, Precopy precopy, AbortCheck abortCheck) throws IOException {
        copyTree(source, target, precopy, false, abortCheck);
    }

    /**
     * Copies the files that are unlikely to change, and adds them to a precopy.
     *
     * @param target a temporary directory on the file system of the final copy, as for {@link
     *     #copyWithoutSync}
     */
    public static void precopy(Path source, Path target, Precopy precopy, AbortCheck abortCheck)
            throws IOException {
        copyTree(source, target, precopy, true, abortCheck);
    }

    private static void copyTree(
            Path source, Path target, Precopy precopy, boolean early, AbortCheck abortCheck)
            throws IOException {
        try (var tree = new TreeWalk()) {
            var root = open(source);
            tree.enter(root, FileStat.of(root.path()), true);
            Files.createDirectory(target, OWNER_ONLY);
            new DirectoryCopier(tree, target, precopy, early, abortCheck).run(target);
        }
    }

    private static NativeFileDescriptor open(Path directory) throws IOException {
        var opened = NativeFileDescriptor.openPath(directory);
        if (opened == null) {
            throw new NoSuchFileException(directory.toString());
        }
        return opened;
    }

    private void run(Path target) throws IOException {
        try {
            while (source.depth() > 0) {
                abortCheck.check();
                var entry = source.next();
                if (entry == null) {
                    leaveDirectory(target);
                } else if (early) {
                    copyEntry(entry, target.resolve(Long.toString(precopied++)));
                } else {
                    copyEntry(entry, into.path().resolve(entry.getFileName()));
                }
            }
        } finally {
            into.close();
        }
    }

    private void enterDirectory(NativeFileDescriptor held, FileStat stat, Path to)
            throws IOException {
        source.enter(open(held.path()), stat, stat.key().device() == device);
        if (!early) {
            Files.createDirectory(to, OWNER_ONLY);
            var child = open(to);
            into.close();
            into = child;
        }
    }

    private void leaveDirectory(Path target) throws IOException {
        if (source.depth() == 1) {
            SafeTreeRemover.remove(target, links.getFileName().toString());
        }
        if (!early) {
            // The directory's final mode may forbid the way up.
            var parent = open(into.path().resolve(".."));
            try (var done = into) {
                into = parent;
                copyMetadata(source.directory(), source.stat(), done.path());
            }
        }
        source.leave();
    }

    /** Copies one directory entry, and retries if it is replaced during the copy. */
    private void copyEntry(Path from, Path to) throws IOException {
        for (int tries = 0; tries < MAX_ATTEMPTS; tries++) {
            try {
                var stat = FileStat.ofLink(from);
                if (stat.isLink()
                        ? early || copySymlink(from, stat, to)
                        : copyFile(from, stat, to)) {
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

    private boolean copyFile(Path from, FileStat stat, Path to) throws IOException {
        if (!stat.isDirectory() && !stat.isRegular()) {
            return true;
        }
        try (var held = NativeFileDescriptor.openPath(from)) {
            if (held == null || !FileStat.of(held.path()).key().equals(stat.key())) {
                return false;
            }
            if (stat.isDirectory()) {
                enterDirectory(held, stat, to);
            } else if (early) {
                if (precopy.accepts(stat)) {
                    copyRegularFile(held, stat, to);
                    precopy.add(stat, to);
                }
            } else if (stat.links() > 1) {
                copyHardLink(held, stat, to);
            } else {
                copyRegularFile(held, stat, to);
            }
            return true;
        }
    }

    private void copyHardLink(NativeFileDescriptor held, FileStat stat, Path to)
            throws IOException {
        var first = links.resolve(stat.key().device() + "-" + stat.key().inode());
        if (!Files.exists(first)) {
            Files.createDirectories(links, OWNER_ONLY);
            copyRegularFile(held, stat, first);
        }
        try {
            Files.createLink(to, first);
        } catch (FileSystemException tooManyLinks) {
            // The file system's limit leaves no room for the additional link.
            Files.move(first, to, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private void copyRegularFile(NativeFileDescriptor held, FileStat stat, Path to)
            throws IOException {
        var ready = precopy.take(stat);
        if (ready == null) {
            copyContent(held, to);
            copyMetadata(held.path(), stat, to);
        } else {
            Files.move(ready, to, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private void copyMetadata(Path from, FileStat stat, Path to) throws IOException {
        xattrCopier.copy(from, to);
        stat.copyOwnerTo(to);
        Files.setAttribute(to, "unix:mode", stat.mode());
        // A change of the owner would remove the capabilities.
        try (var held = open(from)) {
            for (var name : stat.isDirectory() ? DIRECTORY_PERMISSIONS : FILE_PERMISSIONS) {
                held.copyAttributeTo(to, name);
            }
        }
        Files.getFileAttributeView(to, BasicFileAttributeView.class)
                .setTimes(stat.modified(), null, null);
    }

    private void copyContent(NativeFileDescriptor held, Path to) throws IOException {
        try (var from = NativeFileDescriptor.read(held.path());
                var copy = NativeFileDescriptor.create(to)) {
            if (!copy.cloneFrom(from)) {
                copyChunks(from, copy);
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
