package dev.kaptan.cli.command;

import dev.kaptan.runtime.docker.DockerSettings;
import dev.kaptan.runtime.docker.OuterEngine;
import dev.kaptan.standalone.container.NodeImageBuilder;
import dev.kaptan.standalone.engine.DockerEndpointFinder;
import dev.kaptan.standalone.install.Installation;

import picocli.CommandLine.Command;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Callable;

/** Builds the node image on the user's Docker engine. */
@Command(
        name = "build-image",
        description = {
            "Build the image that runs a cluster in one container.",
            "kaptan up does this when it needs the image. Run it for Testcontainers or docker run."
        },
        footer = "  kaptan build-image")
final class BuildImageCommand implements Callable<Integer> {

    @Override
    public Integer call() throws IOException {
        var address =
                Objects.requireNonNullElse(
                        DockerEndpointFinder.current().find(), DockerSettings.DEFAULT_HOST);
        try (var engine = new OuterEngine(address)) {
            new NodeImageBuilder(engine, Installation.current(), System.out::println).build();
        }
        System.out.println("The image " + NodeImageBuilder.name() + " is up to date.");
        return 0;
    }
}
