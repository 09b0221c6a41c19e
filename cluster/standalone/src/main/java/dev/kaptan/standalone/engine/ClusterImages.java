package dev.kaptan.standalone.engine;

import dev.kaptan.agent.image.ImageOwnership;
import dev.kaptan.helpers.UserException;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.builtin.BuiltInImage;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.supervisor.ClusterHandle;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** The images that the Pods of a cluster's nodes on this host can use. */
public final class ClusterImages implements AutoCloseable {

    /** Whether an image can be removed. */
    public enum State {
        /** A container uses it, even one that has exited. */
        IN_USE,
        BUILT_IN,
        /** Garbage collection and {@code prune} remove it. */
        UNUSED,
        /** It belongs to the user of a shared engine, and is removed only by name. */
        KEPT
    }

    /** An image and its state. */
    public record Entry(Image image, State state) {

        /** Returns its tags, else its digests, else its ID. */
        public List<String> names() {
            if (!image.tags().isEmpty()) {
                return image.tags();
            }
            return image.digests().isEmpty() ? List.of(image.id()) : image.digests();
        }
    }

    private final ContainerRuntime runtime;
    private final List<ImageOwnership> nodes;

    ClusterImages(ContainerRuntime runtime, List<ImageOwnership> nodes) {
        this.runtime = runtime;
        this.nodes = nodes;
    }

    /** Connects to the engine of a cluster, which must be running and not simulated. */
    public static ClusterImages open(Path dataDirectory, NodeEngine engine) throws IOException {
        var parent = new DataDirectoryLayout(dataDirectory).nodeDirectories();
        var nodes = DataDirectoryLayout.children(parent).stream().map(parent::resolve).toList();
        var trackers =
                nodes.stream()
                        .map(node ->
                                new ImageOwnership(node, engine instanceof NodeEngine.Embedded))
                        .toList();
        // Images belong to the engine, so any node name serves.
        return new ClusterImages(
                Objects.requireNonNull(engine.connect(parent.resolve("images"))), trackers);
    }

    /** Returns the images by name. */
    public List<Entry> list() {
        var inUse = runtime.imagesInUse();
        return runtime.images().stream()
                .map(image -> new Entry(image, stateOf(image, inUse.contains(image.id()))))
                .sorted(Comparator.comparing(entry -> entry.names().getFirst()))
                .toList();
    }

    private State stateOf(Image image, boolean inUse) {
        if (image.tags().stream().anyMatch(tag -> BuiltInImage.of(tag).isPresent())) {
            return State.BUILT_IN;
        }
        if (inUse) {
            return State.IN_USE;
        }
        return nodes.stream().anyMatch(node -> node.isCollectable(image))
                ? State.UNUSED
                : State.KEPT;
    }

    /**
     * Returns the image with this reference, or with an ID that starts with these 12 or more
     * digits.
     *
     * @throws UserException if there is none
     */
    public Entry find(String reference) {
        var named = reference.matches("\\p{XDigit}{12,}") ? null : runtime.image(reference);
        var id = named == null ? "sha256:" + reference : named.id();
        return list().stream()
                .filter(entry ->
                        id.length() >= "sha256:".length() + 12 && entry.image().id().startsWith(id))
                .findFirst()
                .orElseThrow(() -> new UserException("there is no image " + reference));
    }

    /**
     * Removes an image with all its tags.
     *
     * @throws UserException if it is in use or built in
     */
    public void remove(Entry entry) {
        var name = entry.names().getFirst();
        switch (entry.state()) {
            case IN_USE ->
                    throw new UserException("a container uses " + name + ": delete its Pod first");
            case BUILT_IN -> throw new UserException(name + " is built in");
            case UNUSED, KEPT -> runtime.removeImage(entry.image().id());
        }
    }

    @Override
    public void close() {
        runtime.close();
    }

    /**
     * Returns the cluster's container engine.
     *
     * @throws UserException if it is simulated or stopped
     */
    public static NodeEngine runningEngine(ClusterHandle cluster) throws IOException {
        if (!cluster.isJoinedNode()) {
            cluster.require(cluster.layout().kubeconfig());
        }
        if (cluster.isSimulated()) {
            throw new UserException(
                    "the containers of this cluster are simulated: they need no images");
        }
        var engine = EngineSelector.forRemoval(cluster.directory(), null);
        if (!engine.mayBeRunning()) {
            throw new UserException(
                    engine instanceof NodeEngine.Docker docker
                            ? "the Docker engine at " + docker.host() + " is not running"
                            : "the cluster's engine is not running: "
                                    + cluster.command(cluster.isJoinedNode() ? "join" : "up")
                                    + " starts it");
        }
        return engine;
    }
}
