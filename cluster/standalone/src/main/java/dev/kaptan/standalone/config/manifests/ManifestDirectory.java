package dev.kaptan.standalone.config.manifests;

import dev.kaptan.service.FileLimit;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.FileVisitor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The manifest files in directory trees. Hidden files and other file types are ignored.
 *
 * @param roots directories, or single files
 * @param budget the bytes that all files together may have
 */
record ManifestDirectory(List<Path> roots, long budget) {

    /** A sync holds all files, and the API server and the store then hold their objects. */
    private static final int HEAP_PER_BYTE = 16;

    ManifestDirectory(List<Path> roots) {
        this(roots, Runtime.getRuntime().maxMemory() / HEAP_PER_BYTE);
    }

    /** Names the roots in messages. */
    String describe() {
        return roots.stream().map(Path::toString).collect(Collectors.joining(", "));
    }

    private static final Pattern MANIFEST_FILE = Pattern.compile(".+\\.(yaml|yml|json)");

    /** A file's modification time and size, used to detect changes. */
    record FileVersion(FileTime modified, long size) {}

    /**
     * Returns the files in the order in which they are applied. Those of a single directory are
     * named by their relative paths, and others by their absolute ones.
     *
     * @throws IOException if the directory is missing or unreadable
     */
    SortedMap<String, FileVersion> files() throws IOException {
        var files = new TreeMap<String, FileVersion>();
        for (var root : roots) {
            Files.walkFileTree(
                    root,
                    Set.of(FileVisitOption.FOLLOW_LINKS),
                    Integer.MAX_VALUE,
                    collector(root, files));
        }
        return files;
    }

    private FileVisitor<Path> collector(Path root, Map<String, FileVersion> files) {
        return new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes now) {
                return isHidden(root, path)
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path path, BasicFileAttributes now) {
                boolean named = path.equals(root);
                var name =
                        (named || roots.size() > 1 ? path.toAbsolutePath() : root.relativize(path))
                                .toString();
                if (now.isRegularFile()
                        && !isHidden(root, path)
                        && (named || MANIFEST_FILE.matcher(name).matches())) {
                    files.put(name, new FileVersion(now.lastModifiedTime(), now.size()));
                }
                return FileVisitResult.CONTINUE;
            }
        };
    }

    /** Returns whether any path element starts with a dot, such as {@code .git}. */
    private static boolean isHidden(Path root, Path path) {
        return ("/" + root.relativize(path)).contains("/.");
    }

    /**
     * Returns the largest files, as far as they exceed the budget, and not also the limit of one
     * file.
     */
    Set<String> beyondBudget(Collection<String> names) {
        var sizes = new TreeMap<String, Long>();
        names.forEach(name -> sizes.put(name, roots.getFirst().resolve(name).toFile().length()));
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
        return FileLimit.MANIFEST.readString(roots.getFirst().resolve(name));
    }
}
