package dev.kaptan.standalone.config.manifests;

import dev.kaptan.service.FileLimit;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The manifest files in a directory tree. Hidden files and other file types are ignored.
 *
 * @param budget the bytes that all files together may have
 */
record ManifestDirectory(Path root, long budget) {

    /** A sync holds all files, and the API server and the store then hold their objects. */
    private static final int HEAP_PER_BYTE = 16;

    ManifestDirectory(Path root) {
        this(root, Runtime.getRuntime().maxMemory() / HEAP_PER_BYTE);
    }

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

    /**
     * Returns the largest files, as far as they exceed the budget, and not also the limit of one
     * file.
     */
    Set<String> beyondBudget(Collection<String> names) {
        var sizes = new TreeMap<String, Long>();
        names.forEach(name -> sizes.put(name, root.resolve(name).toFile().length()));
        var excess = new HashSet<String>();
        long total = 0;
        for (var file : sizes.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList()) {
            total += file.getValue();
            if (total > budget && file.getValue() <= FileLimit.MANIFEST.bytes()) {
                excess.add(file.getKey());
            }
        }
        return excess;
    }

    String text(String name) throws FileSystemException {
        return FileLimit.MANIFEST.readString(root.resolve(name));
    }
}
