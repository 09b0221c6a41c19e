package dev.kaptan.standalone.config.manifests;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The manifest files in a directory tree. Hidden files and other file types are ignored. */
record ManifestDirectory(Path root) {

    private static final Pattern MANIFEST_FILE = Pattern.compile(".+\\.(yaml|yml|json)");

    /** A file's modification time and size, used to detect changes. */
    record FileVersion(FileTime modified, long size) {}

    /**
     * Returns the files by relative path, in the order in which they are applied.
     *
     * @throws IOException if the directory is missing or unreadable
     */
    SortedMap<String, FileVersion> files() throws IOException {
        var files = new TreeMap<String, FileVersion>();
        var visitor =
                new SimpleFileVisitor<Path>() {
                    @Override
                    public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes now) {
                        return isHidden(path)
                                ? FileVisitResult.SKIP_SUBTREE
                                : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path path, BasicFileAttributes now) {
                        var name = root.relativize(path).toString();
                        if (now.isRegularFile()
                                && !isHidden(path)
                                && MANIFEST_FILE.matcher(name).matches()) {
                            files.put(name, new FileVersion(now.lastModifiedTime(), now.size()));
                        }
                        return FileVisitResult.CONTINUE;
                    }
                };
        Files.walkFileTree(root, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, visitor);
        return files;
    }

    /** Returns whether any path element starts with a dot, such as {@code .git}. */
    private boolean isHidden(Path path) {
        return ("/" + root.relativize(path)).contains("/.");
    }

    String text(String name) throws IOException {
        return Files.readString(root.resolve(name));
    }
}
