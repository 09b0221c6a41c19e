package dev.kaptan.rehearsal.cluster;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.UserException;
import dev.kaptan.rehearsal.judge.ClusterState;
import dev.kaptan.rehearsal.judge.ObjectRef;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;

/** Lists the files on claims, while Pods may change them. It opens none, and follows no link. */
final class ClaimFiles {

    private static final int MAX_FILES = 1_000_000;

    private ClaimFiles() {}

    /** Returns the {@link dev.kaptan.rehearsal.judge.Observation#files} of the bound claims. */
    static Map<String, Map<String, String>> of(ClusterState state) {
        var files = new HashMap<String, Map<String, String>>();
        for (var claim : state.ofKind("PersistentVolumeClaim")) {
            var volume =
                    state.get(
                            new ObjectRef(
                                    "",
                                    "PersistentVolume",
                                    "",
                                    Json.text(claim, "spec", "volumeName")));
            if (volume != null) {
                files.put(
                        ClusterState.uid(claim),
                        list(Path.of(Confinement.pathOf(volume)), ObjectRef.of(claim)));
            }
        }
        return files;
    }

    private static Map<String, String> list(Path root, ObjectRef claim) {
        var files = new HashMap<String, String>();
        try {
            Files.walkFileTree(
                    root,
                    new SimpleFileVisitor<>() {
                        @Override
                        public FileVisitResult visitFile(
                                Path file, BasicFileAttributes attributes) {
                            if (files.size() == MAX_FILES) {
                                throw new UserException(
                                        "%s has over a million files".formatted(claim));
                            }
                            if (attributes.isRegularFile()) {
                                // A file system reuses the number of an inode at once.
                                files.put(
                                        root.relativize(file).toString(),
                                        attributes.fileKey() + " " + attributes.creationTime());
                            }
                            return FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult visitFileFailed(Path file, IOException removed) {
                            return FileVisitResult.CONTINUE;
                        }
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files;
    }
}
