package dev.kaptan.standalone.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.cluster.snapshot.SnapshotFile;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Keeps the paths in an archive short, because tar cannot extract one beyond PATH_MAX. A directory
 * with a long path is stored as {@code deep-ID/N}, and a symlink with that text takes its place.
 * The ID is random, so that no Pod can have made such a link.
 *
 * @param root a private copy of the volumes, which nothing else changes
 */
record DeepDirectories(Path root) {
    private static final int MAX_PATH_BYTES = 1024;

    private interface Change {
        void run() throws IOException;
    }

    /** Moves the deep directories out of the volumes, and returns the top-level directories. */
    List<String> detach() throws IOException {
        var name = SnapshotFile.DEEP + UUID.randomUUID();
        var parts = new ArrayList<>(List.of(root.resolve(SnapshotFile.NODES)));
        for (int i = 0; i < parts.size(); i++) {
            for (var directory : findDeep(parts.get(i))) {
                var part = Path.of(name, Integer.toString(parts.size()));
                Files.createDirectories(root.resolve(name));
                keepingTimeOfParent(
                        directory,
                        () -> {
                            Files.move(
                                    directory, root.resolve(part), StandardCopyOption.ATOMIC_MOVE);
                            Files.createSymbolicLink(directory, part);
                        });
                parts.add(root.resolve(part));
            }
        }
        return parts.size() == 1 ? List.of(SnapshotFile.NODES) : List.of(SnapshotFile.NODES, name);
    }

    private List<Path> findDeep(Path part) throws IOException {
        var found = new ArrayList<Path>();
        Files.walkFileTree(
                part,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(
                            Path directory, BasicFileAttributes attributes) {
                        if (directory.toString().getBytes(UTF_8).length
                                        - root.toString().getBytes(UTF_8).length
                                <= MAX_PATH_BYTES) {
                            return FileVisitResult.CONTINUE;
                        }
                        found.add(directory);
                        return FileVisitResult.SKIP_SUBTREE;
                    }
                });
        return found;
    }

    /** Undoes {@link #detach}. The innermost parts go first, so that every path stays short. */
    void attach(String name) throws IOException {
        for (int i = DataDirectoryLayout.children(root.resolve(name)).size(); i >= 0; i--) {
            var part = root.resolve(i == 0 ? SnapshotFile.NODES : name + "/" + i);
            List<Path> links;
            try (var found =
                    Files.find(part, Integer.MAX_VALUE, (_, file) -> file.isSymbolicLink())) {
                links = found.toList();
            } catch (UncheckedIOException e) {
                throw new IOException("the archive's deep directories are malformed", e);
            }
            for (var link : links) {
                var text = Files.readSymbolicLink(link).toString();
                if (text.matches(Pattern.quote(name) + "/\\d+")) {
                    keepingTimeOfParent(
                            link,
                            () -> {
                                Files.delete(link);
                                Files.move(
                                        root.resolve(text), link, StandardCopyOption.ATOMIC_MOVE);
                            });
                }
            }
        }
    }

    private static void keepingTimeOfParent(Path entry, Change change) throws IOException {
        var parent = entry.resolveSibling("");
        var modified = Files.getLastModifiedTime(parent);
        change.run();
        Files.setLastModifiedTime(parent, modified);
    }
}
