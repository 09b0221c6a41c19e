package dev.kaptan.cli.command;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.runtime.embedded.ImageArchiveImporter;
import dev.kaptan.standalone.engine.NodeEngine;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/** Imports container images into a cluster's embedded engine. */
@Command(
        name = "load",
        description = {
            "Import an image archive into the embedded engine.",
            "A cluster on Docker uses the images of that engine directly."
        },
        footer = "  docker save -o app.tar app:1 && kaptan load app.tar")
final class LoadImageCommand implements Callable<Integer> {

    @Parameters(
            paramLabel = "FILE",
            description = "Docker or OCI archive, plain or compressed with gzip, zstd, xz or bzip2")
    private Path archive = Path.of("");

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var cluster = selector.cluster();
        if (ImageCommand.runningEngine(cluster) instanceof NodeEngine.Docker) {
            throw new IllegalArgumentException(
                    "the Pods of this cluster use the images of your Docker engine: add images with"
                            + " docker load");
        }
        if (!Files.isReadable(archive)) {
            throw new IllegalArgumentException(
                    "cannot read " + archive + ": create an archive with docker save");
        }
        try (var content = new FileInputStream(archive.toFile())) {
            new ImageArchiveImporter(cluster.layout().engine())
                    .load(content)
                    .forEach(name -> System.out.println("Loaded " + name));
        } catch (IOException e) {
            throw new IOException("cannot load " + archive + ": " + e.getMessage(), e);
        }
        return 0;
    }
}
