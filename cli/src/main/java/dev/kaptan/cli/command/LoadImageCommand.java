package dev.kaptan.cli.command;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.platform.ExternalPrograms;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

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

    @Parameters(paramLabel = "FILE", description = "Archive in the format of docker save")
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
        return ExternalPrograms.runInteractively(
                new ProcessBuilder(
                        EmbeddedEngine.ctrCommand(
                                cluster.layout().engine(),
                                "images",
                                "import",
                                archive.toString())));
    }
}
