package dev.kaptan.cli.command;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.helpers.text.TextTable;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.standalone.engine.ClusterImages;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.lifecycle.ClusterHandle;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** Lists and removes the images of a cluster's container engine. */
@Command(
        name = "image",
        description = "List and remove the images that the cluster's Pods can use.",
        footer = {"  kaptan image list", "  kaptan image prune"})
final class ImageCommand {

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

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
            System.err.println(ErrorMessageFormatter.of(e));
            return 1;
        }
    }

    private ClusterImages open() throws IOException {
        var cluster = selector.cluster();
        return ClusterImages.open(cluster.directory(), runningEngine(cluster));
    }

    /**
     * Returns the cluster's container engine.
     *
     * @throws IllegalArgumentException if it is simulated or stopped
     */
    static NodeEngine runningEngine(ClusterHandle cluster) throws IOException {
        if (!cluster.isJoinedNode()) {
            cluster.require(cluster.layout().kubeconfig());
        }
        if (cluster.isSimulated()) {
            throw new IllegalArgumentException(
                    "the containers of this cluster are simulated: they need no images");
        }
        var engine = EngineSelector.forRemoval(cluster.directory(), null);
        if (!engine.mayBeRunning()) {
            throw new IllegalArgumentException(
                    engine instanceof NodeEngine.Docker docker
                            ? "the Docker engine at " + docker.host() + " is not running"
                            : "the cluster's engine is not running: "
                                    + cluster.command(cluster.isJoinedNode() ? "join" : "up")
                                    + " starts it");
        }
        return engine;
    }
}
