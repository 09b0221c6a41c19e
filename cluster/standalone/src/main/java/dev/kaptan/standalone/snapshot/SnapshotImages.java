package dev.kaptan.standalone.snapshot;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.adapter.ImageReference;
import dev.kaptan.runtime.builtin.BuiltInImage;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.runtime.embedded.ImageArchiveImporter;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.Program;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.NodeEngine;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/** Saves the container images that a cluster's objects name, and imports them into a clone. */
public record SnapshotImages(Path dataDirectory) {
    private Path pending() {
        return new DataDirectoryLayout(dataDirectory).snapshots().resolve(".images.tar");
    }

    /**
     * Writes those of the images that the engine has to an archive.
     *
     * @return their names; if there are none, nothing is written
     */
    List<String> save(NodeEngine engine, Collection<String> references, Path archive)
            throws IOException, InterruptedException {
        List<String> names;
        try (var runtime =
                Objects.requireNonNull(
                        engine.connect(
                                new DataDirectoryLayout(dataDirectory)
                                        .nodeDirectories()
                                        .resolve("images")))) {
            names =
                    references.stream()
                            .filter(each ->
                                    isValid(each)
                                            && BuiltInImage.of(each).isEmpty()
                                            && runtime.image(each) != null)
                            .map(each -> ImageReference.qualified(ImageReference.withTag(each)))
                            .distinct()
                            .sorted()
                            .toList();
        }
        if (!names.isEmpty()) {
            var command =
                    new ArrayList<>(
                            engine instanceof NodeEngine.Docker docker
                                    ? List.of(
                                            "docker",
                                            "-H",
                                            docker.host(),
                                            "save",
                                            "-o",
                                            archive.toString())
                                    : EmbeddedEngine.ctrCommand(
                                            EngineSelector.directory(dataDirectory),
                                            "images",
                                            "export",
                                            archive.toString()));
            command.addAll(names);
            run(command);
        }
        return names;
    }

    private static boolean isValid(String reference) {
        try {
            ImageReference.check(reference);
            return true;
        } catch (IllegalArgumentException | ContainerRuntimeException e) {
            return false;
        }
    }

    /** Takes over an archive for {@link #importPending}. */
    void importAtStart(Path archive) throws IOException {
        DurableFiles.createDirectories(pending().resolveSibling(""));
        DurableFiles.rename(archive, pending());
    }

    public boolean isPending() {
        return Files.exists(pending());
    }

    /** Imports the images into a running engine, before any Pod needs them. */
    public void importPending(NodeEngine engine) throws IOException, InterruptedException {
        try {
            switch (engine) {
                case NodeEngine.Simulated _ -> {}
                case NodeEngine.Docker docker ->
                        run(
                                List.of(
                                        "docker",
                                        "-H",
                                        docker.host(),
                                        "load",
                                        "-i",
                                        pending().toString()));
                case NodeEngine.Embedded embedded -> {
                    try (var archive = new FileInputStream(pending().toFile())) {
                        new ImageArchiveImporter(embedded.directory()).load(archive);
                    }
                }
            }
        } catch (IOException e) {
            throw new IOException(
                    "cannot import the images (%s): to start without them, delete %s"
                            .formatted(e.getMessage(), pending()),
                    e);
        }
        DurableFiles.delete(pending());
    }

    private static void run(List<String> command) throws IOException, InterruptedException {
        var result = Program.of(command).timeout(Program.LONG_TIMEOUT).await();
        if (!result.succeeded()) {
            throw new IOException(
                    "the engine failed to copy the images: "
                            + result.output().strip().replaceAll("\\s+", " "));
        }
    }
}
