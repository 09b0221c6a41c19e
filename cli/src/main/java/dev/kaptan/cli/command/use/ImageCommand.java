package dev.kaptan.cli.command.use;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.helpers.text.TextTable;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.docker.OuterEngine;
import dev.kaptan.service.CommandErrors;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.admin.container.NodeImageBuilder;
import dev.kaptan.standalone.engine.ClusterImages;
import dev.kaptan.standalone.engine.DockerEndpointFinder;
import dev.kaptan.standalone.engine.ImageLoader;
import dev.kaptan.standalone.supervisor.install.Installation;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** Manages the images of a cluster's container engine, and builds the node image. */
@Command(
        name = "image",
        description = "Load, list and remove the images that the cluster's Pods can use.",
        footer = {"  kaptan image list", "  kaptan image prune"})
@ClusterAccess(ClusterAccess.Need.NODES)
public final class ImageCommand {

    /** The subcommand that works on this host, even if the cluster has a container. */
    public static final String BUILD = "build";

    /** The label of a parameter that is a file if one has that path. */
    public static final String NAME_OR_FILE = "IMAGE|FILE";

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Command(
            name = "load",
            description = {
                "Make images available to the Pods of all nodes.",
                "A name refers to an image of your Docker engine."
            },
            footer = {"  kaptan image load app:1 worker:1", "  kaptan image load app.tar"})
    int load(
            @Parameters(
                            arity = "1..*",
                            paramLabel = NAME_OR_FILE,
                            description =
                                    "Name of an image, or a Docker or OCI archive, plain or"
                                            + " compressed with gzip, zstd, xz or bzip2")
                    List<String> sources)
            throws IOException, InterruptedException {
        var cluster = selector.cluster();
        if (cluster.exists() && cluster.isSimulated()) {
            System.out.println("Nothing to load: simulated containers need no images.");
            return 0;
        }
        var loader = new ImageLoader(cluster.directory(), ClusterImages.runningEngine(cluster));
        int code = 0;
        for (var source : sources) {
            try {
                loader.load(source).forEach(name -> System.out.println("Loaded " + name));
            } catch (IOException | ContainerRuntimeException e) {
                System.err.println("kaptan: cannot load " + source + ": " + e.getMessage());
                code = 1;
            }
        }
        return code;
    }

    @Command(
            name = BUILD,
            description = {
                "Build the image that runs a cluster in one container.",
                "kaptan up does this when it needs the image. Run it for Testcontainers or docker"
                        + " run."
            },
            footer = "  kaptan image build")
    void build() throws IOException {
        var address = DockerEndpointFinder.current().address();
        try (var engine = new OuterEngine(address)) {
            new NodeImageBuilder(engine, Installation.current(), System.out::println).build();
        }
        System.out.println("The image " + NodeImageBuilder.name() + " is up to date.");
    }

    @Command(
            name = "list",
            description = {
                "List the images.",
                "Prune removes those that are unused. Those that are kept are your own on a Docker"
                        + " engine."
            },
            footer = "  kaptan image list")
    void list() throws IOException {
        var rows = new ArrayList<>(List.of(List.of("IMAGE", "ID", "SIZE", "STATE")));
        try (var images = open()) {
            for (var entry : images.list()) {
                var id = entry.image().id();
                var state = entry.state().name().toLowerCase(Locale.ROOT).replace('_', '-');
                for (var name : entry.names()) {
                    rows.add(
                            List.of(
                                    name.equals(id) ? "<none>" : name,
                                    id.replaceFirst(".*:(.{12}).*", "$1"),
                                    String.format(
                                            Locale.ROOT,
                                            "%.1f MB",
                                            entry.image().sizeBytes() / 1e6),
                                    state));
                }
            }
        }
        TextTable.of(rows).forEach(System.out::println);
    }

    @Command(
            name = "remove",
            description = "Remove images that no container uses, each with all its tags.",
            footer = "  kaptan image remove app:1 app:2")
    int remove(
            @Parameters(arity = "1..*", paramLabel = "IMAGE", description = "Name or ID")
                    List<String> references)
            throws IOException {
        try (var images = open()) {
            return references.stream()
                    .mapToInt(each -> remove(images, () -> images.find(each)))
                    .reduce(0, Math::max);
        }
    }

    @Command(
            name = "prune",
            description = {
                "Remove the unused images.",
                "On a Docker engine, those are the images that the cluster pulled, and the local"
                        + " builds that its Pods ran before a newer one."
            },
            footer = "  kaptan image prune")
    int prune() throws IOException {
        try (var images = open()) {
            var unused =
                    images.list().stream()
                            .filter(entry -> entry.state() == ClusterImages.State.UNUSED)
                            .toList();
            if (unused.isEmpty()) {
                System.out.println("There are no unused images.");
            }
            return unused.stream()
                    .mapToInt(entry -> remove(images, () -> entry))
                    .reduce(0, Math::max);
        }
    }

    /** Returns an exit code, so that one failure does not keep the other images. */
    private static int remove(ClusterImages images, Supplier<ClusterImages.Entry> image) {
        try {
            var entry = image.get();
            images.remove(entry);
            System.out.println("Removed " + String.join(", ", entry.names()));
            return 0;
        } catch (IllegalArgumentException | ContainerRuntimeException e) {
            CommandErrors.print(e);
            return 1;
        }
    }

    private ClusterImages open() throws IOException {
        var cluster = selector.cluster();
        return ClusterImages.open(cluster.directory(), ClusterImages.runningEngine(cluster));
    }
}
