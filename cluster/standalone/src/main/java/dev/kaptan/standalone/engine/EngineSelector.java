package dev.kaptan.standalone.engine;

import static dev.kaptan.standalone.datadir.ClusterMetadata.EMBEDDED;
import static dev.kaptan.standalone.datadir.ClusterMetadata.SIMULATED;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.runtime.docker.DockerSettings;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.runtime.embedded.NetworkToolsFetcher;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.platform.NodeContainerEnvironment;
import dev.kaptan.standalone.platform.Platform;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Function;

/**
 * Selects the container engine of a cluster. In order of preference: the engine that already runs
 * its Pods, the requested engine, the engine last used, a running Docker engine, and the embedded
 * engine.
 *
 * @param requested {@code docker}, {@code embedded}, {@code simulated} or the address of a Docker
 *     engine; null if none was requested
 * @param dockerHost the engine of {@code DOCKER_HOST} or of the Docker context; null for the
 *     default
 * @param dockerSocket the socket of the host's Docker engine
 * @param root whether this process has the privileges to run the embedded engine
 * @param podRange returns the cluster's Pod CIDR, given the embedded engine's directory
 */
public record EngineSelector(
        Path dataDirectory,
        @Nullable String requested,
        @Nullable String dockerHost,
        Path dockerSocket,
        boolean root,
        Function<Path, IpPrefix> podRange) {

    private static final String UNIX = "unix://";

    /** Selects the engine from this process's environment. */
    public static NodeEngine of(Path dataDirectory, @Nullable String requested) {
        return of(dataDirectory, requested, EmbeddedEngine::podRange);
    }

    /**
     * Selects the engine of a cluster that is being removed. Does not allocate a Pod CIDR, which
     * could fail.
     */
    public static NodeEngine forRemoval(Path dataDirectory, @Nullable String requested) {
        return of(
                dataDirectory,
                requested,
                engine ->
                        Objects.requireNonNullElse(
                                EmbeddedEngine.claimedPodRange(engine),
                                NodeEngine.Docker.POD_RANGE));
    }

    /**
     * Selects the engine from this process's environment, with a Pod CIDR supplied by the caller.
     */
    public static NodeEngine of(
            Path dataDirectory, @Nullable String requested, Function<Path, IpPrefix> podRange) {
        boolean root = Platform.current().isContainerHost() && Platform.current().isRoot();
        return new EngineSelector(
                        dataDirectory,
                        inNodeContainer(requested),
                        dockerHost(dataDirectory),
                        Path.of(DockerSettings.DEFAULT_SOCKET),
                        root,
                        podRange)
                .choose();
    }

    /**
     * Returns whether the cluster would get the embedded engine if this process were root. Changes
     * nothing.
     */
    public static boolean prefersEmbedded(Path dataDirectory, @Nullable String requested) {
        var metadata = ClusterMetadata.read(dataDirectory);
        var asRoot =
                new EngineSelector(
                        dataDirectory,
                        null,
                        dockerHost(dataDirectory),
                        Path.of(DockerSettings.DEFAULT_SOCKET),
                        true,
                        EmbeddedEngine::podRange);
        if (requested == null) {
            return !metadata.isSimulated()
                    && metadata.outerEngine() == null
                    && asRoot.defaultsToEmbedded();
        }
        // A request for another engine than that of the Pods fails, and a restart then keeps
        // theirs.
        return EmbeddedEngine.isSetUp(asRoot.directory())
                || (requested.equals(EMBEDDED)
                        && (asRoot.wasEmbeddedRequested() || !asRoot.hasPods()));
    }

    private boolean defaultsToEmbedded() {
        return EmbeddedEngine.isSetUp(directory()) || wasEmbeddedRequested() || canUseEmbedded();
    }

    /** A Docker context selects only a cluster's first engine. {@code up} reports a broken one. */
    private static @Nullable String dockerHost(Path dataDirectory) {
        try {
            return ClusterMetadata.read(dataDirectory).engine() == null
                    ? DockerEndpointFinder.current().find()
                    : System.getenv("DOCKER_HOST");
        } catch (IllegalArgumentException brokenContext) {
            return null;
        }
    }

    /** Inside a node container, the Docker socket belongs to the engine that runs the container. */
    private static @Nullable String inNodeContainer(@Nullable String requested) {
        boolean unspecified = requested == null || requested.equals(ClusterMetadata.CONTAINER);
        return unspecified && NodeContainerEnvironment.isPresent() ? EMBEDDED : requested;
    }

    /**
     * Selects the engine.
     *
     * @throws StartupException if the cluster's Pods run on an engine other than the requested one
     */
    NodeEngine choose() {
        var engine = chooseKind();
        var range = ClusterMetadata.read(dataDirectory).podCidr();
        return range != null && engine instanceof NodeEngine.Docker docker
                ? new NodeEngine.Docker(docker.host(), IpPrefix.parseSubnet(range))
                : engine;
    }

    private NodeEngine chooseKind() {
        boolean embeddedSetUp = EmbeddedEngine.isSetUp(directory());
        if (isSimulated(embeddedSetUp)) {
            return new NodeEngine.Simulated();
        }
        if (requested == null) {
            return defaultsToEmbedded() ? embedded() : docker();
        }
        if (requested.equals(EMBEDDED)) {
            if (!embeddedSetUp && !wasEmbeddedRequested() && hasPods()) {
                throw engineMismatch("Docker");
            }
            var engine = embedded(); // rejects paths that are too long before anything is written
            save(EMBEDDED);
            return engine;
        }
        if (embeddedSetUp) {
            throw engineMismatch("an embedded engine");
        }
        return requested.equals("docker") ? docker() : dockerAt(requested);
    }

    /**
     * Returns whether the nodes are simulated, and records any change in the cluster metadata.
     * Fails if the cluster already has Pods on another engine.
     */
    private boolean isSimulated(boolean embeddedSetUp) {
        boolean before = ClusterMetadata.read(dataDirectory).isSimulated();
        boolean request = requested == null ? before : requested.equals(SIMULATED);
        if (request && !before && (embeddedSetUp || hasPods())) {
            throw engineMismatch(embeddedSetUp ? "an embedded engine" : "Docker");
        }
        if (!request && before && hasPods()) {
            throw engineMismatch("simulated nodes");
        }
        if (request != before) {
            save(request ? SIMULATED : null);
        }
        return request;
    }

    /**
     * Returns whether the cluster metadata names the embedded engine, which may never have started.
     */
    private boolean wasEmbeddedRequested() {
        return EMBEDDED.equals(ClusterMetadata.read(dataDirectory).engine());
    }

    private void save(@Nullable String engine) {
        ClusterMetadata.update(dataDirectory, metadata -> metadata.withEngine(engine));
    }

    private NodeEngine.@Nullable Docker lastDocker() {
        var host = ClusterMetadata.read(dataDirectory).dockerHost();
        return host == null ? null : new NodeEngine.Docker(host);
    }

    private static StartupException engineMismatch(String engine) {
        return new StartupException(
                "the Pods of this cluster are on "
                        + engine
                        + ": omit --engine, or start over with kaptan reset",
                null);
    }

    private NodeEngine dockerAt(String address) {
        if (!address.contains("://")) {
            throw new UserException(
                    "--engine must be docker, embedded, container (only for kaptan up), simulated"
                            + " or an address such as unix:///var/run/docker.sock, not "
                            + address);
        }
        var engine = new NodeEngine.Docker(address);
        var last = lastDocker();
        if (last != null && !last.equals(engine) && hasPods()) {
            throw engineMismatch("the Docker engine at " + last.host());
        }
        return engine;
    }

    /** Returns whether the embedded engine can be used by default. */
    private boolean canUseEmbedded() {
        return root
                && dockerHost == null
                && lastDocker() == null
                && !hasPods()
                && !acceptsConnections(dockerSocket);
    }

    /**
     * Returns the Docker engine last used. DOCKER_HOST overrides it only if the cluster has no
     * Pods.
     */
    private NodeEngine docker() {
        var last = lastDocker();
        if (last != null && (dockerHost == null || hasPods())) {
            return last;
        }
        return new NodeEngine.Docker(dockerHost == null ? UNIX + dockerSocket : dockerHost);
    }

    private NodeEngine embedded() {
        return new NodeEngine.Embedded(directory(), podRange.apply(directory()));
    }

    private Path directory() {
        return directory(dataDirectory);
    }

    /** Returns the embedded engine's directory, whether or not the cluster uses that engine. */
    public static Path directory(Path dataDirectory) {
        return new DataDirectoryLayout(dataDirectory.toAbsolutePath().normalize()).engine();
    }

    /** Returns the directory into which missing network tools are downloaded. */
    public static Path tools(Path dataDirectory) {
        return NetworkToolsFetcher.directory(directory(dataDirectory));
    }

    /**
     * Returns whether any node has a Pod directory, in which case switching engines could run a Pod
     * twice.
     */
    private boolean hasPods() {
        try (var files = Files.walk(dataDirectory, 4)) {
            return files.map(dataDirectory::relativize)
                    .anyMatch(path -> path.toString().contains("/pods/"));
        } catch (IOException e) {
            return false;
        }
    }

    public static boolean acceptsConnections(Path socket) {
        try (var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            return channel.connect(UnixDomainSocketAddress.of(socket));
        } catch (IOException e) {
            return false;
        }
    }
}
