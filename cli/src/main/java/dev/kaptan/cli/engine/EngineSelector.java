package dev.kaptan.cli.engine;

import dev.kaptan.cli.startup.StartupException;
import dev.kaptan.runtime.address.Cidr;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.runtime.embedded.NetworkTools;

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
 * Decides which container engine a cluster uses: the one that has its Pods, the one that is asked
 * for, the one that it used last, a Docker engine that answers, one of Kaptan's own where it may
 * run one.
 *
 * @param wanted {@code docker}, {@code embedded}, {@code simulated} or the address of a Docker
 *     engine; null for none
 * @param dockerHost the variable {@code DOCKER_HOST}; null if it is not set
 * @param dockerSocket of the machine's Docker engine
 * @param root whether this process may run containers by itself
 * @param podRange finds the range of all Pods for the directory of an engine of Kaptan's own
 */
public record EngineSelector(
        Path dataDirectory,
        @Nullable String wanted,
        @Nullable String dockerHost,
        Path dockerSocket,
        boolean root,
        Function<Path, Cidr> podRange) {

    private static final String EMBEDDED = "embedded";
    private static final String SIMULATED = "simulated";
    private static final String UNIX = "unix://";

    /** A file beside the engine. */
    private static final String NAMED = "named";

    /** By what this process knows. */
    public static NodeEngine of(Path dataDirectory, @Nullable String wanted) {
        return of(dataDirectory, wanted, EmbeddedEngine::podRange);
    }

    /** The same for a cluster that is removed: takes no addresses, which may all be taken. */
    public static NodeEngine toRemove(Path dataDirectory, @Nullable String wanted) {
        return of(
                dataDirectory,
                wanted,
                engine ->
                        Objects.requireNonNullElse(
                                EmbeddedEngine.takenPodRange(engine), NodeEngine.Docker.POD_RANGE));
    }

    /** By what this process knows, with Pods in a range that the caller has. */
    public static NodeEngine of(
            Path dataDirectory, @Nullable String wanted, Function<Path, Cidr> podRange) {
        boolean root =
                "Linux".equals(System.getProperty("os.name"))
                        && "root".equals(System.getProperty("user.name"));
        var socket = Path.of(NodeEngine.Docker.DEFAULT_HOST.substring(UNIX.length()));
        return new EngineSelector(
                        dataDirectory, wanted, System.getenv("DOCKER_HOST"), socket, root, podRange)
                .choose();
    }

    /**
     * @throws StartupException if the cluster's Pods are on another engine than the one asked for
     */
    NodeEngine choose() {
        boolean own = EmbeddedEngine.isSetUp(directory());
        if (isSimulated(own)) {
            return new NodeEngine.Simulated();
        }
        if (wanted == null) {
            return own || ownWasNamed() || isFree() ? embedded() : docker();
        }
        if (wanted.equals(EMBEDDED)) {
            if (!own && !ownWasNamed() && hasPods()) {
                throw podsAreOn("Docker");
            }
            var engine = embedded(); // refuses paths that are too long before anything is written
            noteThatOwnIsNamed();
            return engine;
        }
        if (own) {
            throw podsAreOn("an embedded engine");
        }
        return wanted.equals("docker") ? docker() : dockerAt(wanted);
    }

    /** A cluster stays simulated until it is reset, or has no Pods and gets another engine. */
    private boolean isSimulated(boolean own) {
        var marker = dataDirectory.resolve(SIMULATED);
        boolean before = Files.exists(marker);
        boolean asked = wanted == null ? before : wanted.equals(SIMULATED);
        if (asked && !before && (own || hasPods())) {
            throw podsAreOn(own ? "an embedded engine" : "Docker");
        }
        if (!asked && before && hasPods()) {
            throw podsAreOn("simulated nodes");
        }
        try {
            if (asked && !before) {
                Files.createDirectories(dataDirectory);
                Files.writeString(marker, "");
            } else if (!asked) {
                Files.deleteIfExists(marker);
            }
        } catch (IOException e) {
            throw new StartupException("%s cannot be written: %s".formatted(marker, e.getMessage()), e);
        }
        return asked;
    }

    /** Whether an engine of Kaptan's own was asked for last, although none may have started yet. */
    private boolean ownWasNamed() {
        return Files.exists(directory().resolve(NAMED))
                && new DockerHostFile(dataDirectory).read() == null;
    }

    private void noteThatOwnIsNamed() {
        try {
            Files.createDirectories(directory());
            Files.writeString(directory().resolve(NAMED), "");
        } catch (IOException e) {
            throw new StartupException(
                    "%s cannot be written: %s".formatted(directory(), e.getMessage()), e);
        }
    }

    private static StartupException podsAreOn(String engine) {
        return new StartupException(
                "the Pods of this cluster are on "
                        + engine
                        + ": leave --engine away, or start over with ./kaptan reset",
                null);
    }

    private NodeEngine dockerAt(String address) {
        if (!address.contains("://")) {
            throw new IllegalArgumentException(
                    "--engine must be docker, embedded, simulated or an address such as"
                            + " unix:///var/run/docker.sock, not "
                            + address);
        }
        var engine = new NodeEngine.Docker(address);
        var last = new DockerHostFile(dataDirectory).read();
        if (last != null && !last.equals(engine) && hasPods()) {
            throw podsAreOn("the Docker engine at " + last.host());
        }
        return engine;
    }

    /** Whether nothing speaks against an engine of our own. */
    private boolean isFree() {
        return root
                && dockerHost == null
                && new DockerHostFile(dataDirectory).read() == null
                && !hasPods()
                && !answers(dockerSocket);
    }

    /** The one that has the Pods; without any the variable may name another. */
    private NodeEngine docker() {
        var last = new DockerHostFile(dataDirectory).read();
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

    /** Of an engine of Kaptan's own, whether the cluster has one or not. */
    public static Path directory(Path dataDirectory) {
        return dataDirectory.toAbsolutePath().normalize().resolve("engine");
    }

    /** Where the network tools are kept that the host lacks. */
    public static Path tools(Path dataDirectory) {
        return NetworkTools.directory(directory(dataDirectory));
    }

    /** A Docker engine that has Pods may only be late: a second one would run them twice. */
    private boolean hasPods() {
        try (var files = Files.walk(dataDirectory, 4)) {
            return files.map(dataDirectory::relativize)
                    .anyMatch(path -> path.toString().contains("/pods/"));
        } catch (IOException e) {
            return false;
        }
    }

    static boolean answers(Path socket) {
        try (var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            return channel.connect(UnixDomainSocketAddress.of(socket));
        } catch (IOException e) {
            return false;
        }
    }
}
