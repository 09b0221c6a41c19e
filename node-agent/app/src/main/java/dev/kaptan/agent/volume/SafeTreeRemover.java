package dev.kaptan.agent.volume;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;

/**
 * Removes a directory that containers filled, perhaps with malice, and perhaps still do. Every
 * directory is opened by its open parent and never through a link. Those further down are moved up
 * first, so that no depth of a tree exhausts stack or open files.
 */
public final class SafeTreeRemover {
    private static final int PATIENCE = 100;

    private final SecureDirectoryStream<Path> top;
    private final String prefix;
    private long moved;
    private int refilled;

    private SafeTreeRemover(SecureDirectoryStream<Path> top, int look) {
        this.top = top;
        this.prefix = "..removed-" + look + "-" + System.nanoTime() + "-";
    }

    /** What is not there counts as removed; a link is removed, not what it leads to. */
    public static void remove(Path parent, String name) throws IOException {
        if (!Files.isDirectory(parent)) {
            return;
        }
        var target = Path.of(name);
        try (var folder = SecureDirectories.open(parent)) {
            if (!isDirectory(folder, target)) {
                deleteFile(folder, target);
                return;
            }
            boolean left = true;
            for (int look = 0; left; look++) {
                try (var top = folder.newDirectoryStream(target, LinkOption.NOFOLLOW_LINKS)) {
                    left = new SafeTreeRemover(top, look).clear();
                }
            }
            folder.deleteDirectory(target);
        }
    }

    /** Whether anything was there, so that another look is needed. */
    private boolean clear() throws IOException {
        boolean found = false;
        for (var entry : top) {
            found = true;
            var name = entry.getFileName();
            if (isDirectory(top, name)) {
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

    /** What a container put there meanwhile is found by the next look, unless it never ends. */
    private void deleteEmptied(Path name) throws IOException {
        try {
            top.deleteDirectory(name);
        } catch (DirectoryNotEmptyException filledAgain) {
            if (++refilled > PATIENCE) {
                throw filledAgain;
            }
        }
    }

    private void flatten(SecureDirectoryStream<Path> directory) throws IOException {
        for (var entry : directory) {
            var name = entry.getFileName();
            if (isDirectory(directory, name)) {
                directory.move(name, top, Path.of(prefix + moved++));
            } else {
                deleteFile(directory, name);
            }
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
            // by a container, or by an earlier removal
        }
    }
}
