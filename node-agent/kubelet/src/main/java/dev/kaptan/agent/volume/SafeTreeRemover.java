package dev.kaptan.agent.volume;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Removes a directory that containers may modify concurrently, possibly maliciously. Each directory
 * is opened relative to its parent's file descriptor, never through a symlink. Nested directories
 * are first moved to the top level, so that a deep tree cannot exhaust the stack or file
 * descriptors.
 */
public final class SafeTreeRemover {
    private static final int MAX_RETRIES = 100;

    private final SecureDirectoryStream<Path> top;
    private final String prefix;
    private long moved;
    private int refilled;

    private SafeTreeRemover(SecureDirectoryStream<Path> top, int pass) {
        this.top = top;
        this.prefix = "..removed-" + pass + "-" + System.nanoTime() + "-";
    }

    /** Removes a file or directory tree, if it exists, without following symlinks. */
    public static void remove(Path parent, String name) throws IOException {
        if (!Files.isDirectory(parent)) {
            return;
        }
        var target = Path.of(name);
        try (var parentStream = SecureDirectories.open(parent)) {
            if (!isDirectory(parentStream, target)) {
                deleteFile(parentStream, target);
                return;
            }
            makeWritable(parentStream, target);
            boolean left = true;
            for (int pass = 0; left; pass++) {
                try (var top = parentStream.newDirectoryStream(target, LinkOption.NOFOLLOW_LINKS)) {
                    left = new SafeTreeRemover(top, pass).clear();
                }
            }
            parentStream.deleteDirectory(target);
        }
    }

    /**
     * Makes one removal pass over the top-level entries. Returns whether another pass is needed.
     */
    private boolean clear() throws IOException {
        boolean found = false;
        for (var entry : top) {
            found = true;
            var name = entry.getFileName();
            if (isDirectory(top, name)) {
                makeWritable(top, name);
                try (var directory = top.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS)) {
                    flatten(directory);
                }
                deleteEmptied(name);
            } else {
                deleteFile(top, name);
            }
        }
        return found;
    }

    /**
     * Deletes an emptied directory. If a container has refilled it, leaves it for the next pass, up
     * to a retry limit.
     */
    private void deleteEmptied(Path name) throws IOException {
        try {
            top.deleteDirectory(name);
        } catch (DirectoryNotEmptyException filledAgain) {
            if (++refilled > MAX_RETRIES) {
                throw filledAgain;
            }
        }
    }

    private void flatten(SecureDirectoryStream<Path> directory) throws IOException {
        for (var entry : directory) {
            var name = entry.getFileName();
            if (isDirectory(directory, name)) {
                makeWritable(directory, name);
                directory.move(name, top, Path.of(prefix + moved++));
            } else {
                deleteFile(directory, name);
            }
        }
    }

    /** Only root can empty or move a read-only directory, such as those of Go's module cache. */
    private static void makeWritable(SecureDirectoryStream<Path> parent, Path name) {
        var view =
                parent.getFileAttributeView(
                        name, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        try {
            var attributes = view.readAttributes();
            if (attributes.isDirectory()
                    && !attributes.permissions().contains(PosixFilePermission.OWNER_WRITE)) {
                try (var directory = parent.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS)) {
                    directory
                            .getFileAttributeView(PosixFileAttributeView.class)
                            .setPermissions(PosixFilePermissions.fromString("rwx------"));
                }
            }
        } catch (IOException notTheOwner) {
            // The removal reports it.
        }
    }

    private static boolean isDirectory(SecureDirectoryStream<Path> parent, Path name)
            throws IOException {
        try {
            return parent.getFileAttributeView(
                            name, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                    .readAttributes()
                    .isDirectory();
        } catch (NoSuchFileException gone) {
            return false;
        }
    }

    private static void deleteFile(SecureDirectoryStream<Path> parent, Path name)
            throws IOException {
        try {
            parent.deleteFile(name);
        } catch (NoSuchFileException gone) {
            // A container or an earlier attempt has already removed the file.
        }
    }
}
