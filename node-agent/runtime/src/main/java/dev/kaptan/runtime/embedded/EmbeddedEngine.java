package dev.kaptan.runtime.embedded;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.address.Cidr;
import dev.kaptan.runtime.cri.CriSettings;
import dev.kaptan.runtime.cri.network.CniSettings;
import dev.kaptan.runtime.embedded.ContainerdConfig.Snapshotter;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * A containerd below one directory, which serves the <a
 * href="https://kubernetes.io/docs/concepts/architecture/cri/">CRI</a> to nodes of this machine.
 * Each node has a runtime handler of its name. The engine needs Linux and root. It outlives this
 * process, and {@link #start} adopts it.
 *
 * <p>Not for two processes at a time: the caller holds the directory.
 */
public final class EmbeddedEngine {

    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedEngine.class);

    private final EngineSettings settings;
    private final EngineDirectoryLayout files;
    private final ContainerdProcess process;
    private final ContainerdLogRotator log;

    /**
     * Changes nothing yet.
     * @throws ContainerRuntimeException if the directory's path is too long for a socket
     */
    public EmbeddedEngine(EngineSettings settings) {
        this.settings = settings;
        this.files = new EngineDirectoryLayout(settings.directory());
        this.process = new ContainerdProcess(files);
        this.log = new ContainerdLogRotator(files.log());
    }

    /** Whether an engine was started in this directory and not removed. */
    public static boolean isSetUp(Path directory) {
        return Files.exists(directory.resolve(EngineDirectoryLayout.CONFIG));
    }

    /** Where all nodes record their image pulls, also if the engine is Docker. */
    public static Path pullRecords(Path directory) {
        return directory.resolve(EngineDirectoryLayout.PULL_RECORDS);
    }

    /**
     * The range of all Pods of the engine's cluster: one that nothing else on the machine uses. It
     * is chosen at the first call and stays until the engine is removed.
     */
    public static Cidr podRange(Path directory) {
        try {
            return PodCidrAllocator.ofMachine().of(new EngineDirectoryLayout(directory));
        } catch (IOException e) {
            throw EngineSetupErrors.of(e, directory);
        }
    }

    /**
     * Gives the engine of a directory the range of a cluster that the machine joins.
     * @throws ContainerRuntimeException if another cluster of the machine has it
     */
    public static void usePodRange(Path directory, Cidr range) {
        try {
            PodCidrAllocator.ofMachine().use(range, new EngineDirectoryLayout(directory));
        } catch (IOException e) {
            throw EngineSetupErrors.of(e, directory);
        }
    }

    /** The range that the engine of a directory has taken already; null for none. */
    public static @Nullable Cidr takenPodRange(Path directory) {
        try {
            return PodCidrAllocator.written(directory.resolve(EngineDirectoryLayout.POD_RANGE));
        } catch (IOException e) {
            throw EngineSetupErrors.of(e, directory);
        }
    }

    /**
     * How a node uses the engine of a directory.
     *
     * @param logs where the logs of the node's containers are kept
     */
    public static CriSettings client(Path directory, String node, Path logs, Cidr podRange) {
        var files = new EngineDirectoryLayout(directory);
        var network =
                new CniSettings.Bridge(
                        files.network(node),
                        files.addresses(),
                        files.bridge(),
                        podRange,
                        files.iptables());
        return CriSettings.of(node, files.socket(), node, logs, network).withCgroup(files.cgroup());
    }

    /**
     * Returns when the engine serves. Brings what is missing; goes on where an earlier call failed; leaves an engine alone that runs with these settings.
     * @param progress is told of each step that takes long
     * @throws ContainerRuntimeException {@code ENGINE_UNAVAILABLE} with one line that says what to do
     */
    public void start(Consumer<String> progress) throws InterruptedException {
        try (var _ = DirectoryLock.acquire(files.directory())) {
            var programs = new EngineInstaller(settings, progress).programs();
            prepare(programs);
            var snapshotter = OverlaySupportCheck.below(files.directory());
            var config =
                    RegistryEnvironment.of(System.getenv()).comment()
                            + new ContainerdConfig(files, programs, settings.nodes(), snapshotter)
                                    .text();
            if (snapshotter == Snapshotter.NATIVE && !config.equals(written())) {
                progress.accept(OverlaySupportCheck.REFUSED.formatted(files.directory()));
            }
            if (process.find().isEmpty() || !process.answers() || !config.equals(written())) {
                process.stop();
                Files.writeString(files.config(), config);
                process.start(programs, System.getenv());
            }
            new BuiltInImageImporter(programs, files).load();
        } catch (IOException e) {
            throw EngineSetupErrors.of(e, settings.directory());
        }
    }

    private void prepare(EngineBinaries programs) throws IOException {
        for (var node : settings.nodes()) {
            Files.createDirectories(files.network(node));
        }
        link(files.iptables(), programs.iptables());
        link(files.ctr(), programs.ctr());
    }

    private static void link(Path link, Path target) throws IOException {
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, target);
    }

    private String written() throws IOException {
        return Files.exists(files.config()) ? Files.readString(files.config()) : "";
    }

    /** Keeps containerd's log within its limit. */
    void rotateLog() {
        try {
            log.rotateIfFull();
        } catch (IOException e) {
            LOG.debug("containerd's log was not rotated", e);
        }
    }

    public boolean isRunning() {
        return process.answers();
    }

    /**
     * Notes beside the engine what it waits for, so that every node can say it; empty for nothing.
     */
    void tell(String what) {
        try {
            if (what.isEmpty()) {
                Files.deleteIfExists(files.news());
            } else {
                Files.createDirectories(files.directory());
                Files.writeString(files.news(), what);
            }
        } catch (IOException e) {
            LOG.debug("Nodes are not told what their engine waits for", e);
        }
    }

    /** What the engine of a directory waits for, or why it does not run; null if all is well. */
    public static @Nullable String waitsFor(Path directory) {
        try {
            return Files.readString(new EngineDirectoryLayout(directory).news());
        } catch (IOException e) {
            return null;
        }
    }

    /** Stops the engine. Containers keep running, but their output is lost. Idempotent. */
    public void stop() {
        process.stop();
    }

    /**
     * Ends the engine and all of its containers and removes everything it has made, below its
     * directory and elsewhere on the machine. Idempotent.
     *
     * @param directory of an engine that was started here at any time, or never
     */
    public static void remove(Path directory) {
        var path = directory.toAbsolutePath().normalize();
        if (EngineDirectoryLayout.excessOf(path) > 0) {
            return; // no engine can have been there
        }
        try {
            new EngineUninstaller(new EngineDirectoryLayout(path)).run();
        } catch (IOException e) {
            throw EngineSetupErrors.unavailable(
                    "the container engine in %s cannot be removed: %s"
                            .formatted(directory, EngineSetupErrors.words(e)));
        }
    }
}
