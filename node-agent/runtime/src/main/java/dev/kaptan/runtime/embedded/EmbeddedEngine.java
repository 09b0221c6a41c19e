package dev.kaptan.runtime.embedded;

import com.fasterxml.jackson.databind.ObjectMapper;

import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.linux.UserNamespace;
import dev.kaptan.runtime.ContainerFreezer;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.address.PodCidrs;
import dev.kaptan.runtime.cgroup.CgroupTree;
import dev.kaptan.runtime.cgroup.HostCapabilities;
import dev.kaptan.runtime.cri.ContainerdFreezer;
import dev.kaptan.runtime.cri.CriSettings;
import dev.kaptan.runtime.cri.network.CniSettings;
import dev.kaptan.runtime.embedded.ContainerdConfig.Snapshotter;
import dev.kaptan.runtime.host.HostMounts;
import dev.kaptan.runtime.host.HostNetworks;
import dev.kaptan.runtime.host.PrivateDirectories;
import dev.kaptan.runtime.kernel.OomScores;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.Program;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A containerd instance that Kaptan runs from a single directory. It serves the <a
 * href="https://kubernetes.io/docs/concepts/architecture/cri/">CRI</a> to the nodes of this host,
 * with one runtime handler per node. It requires Linux, and root or the namespaces of {@link
 * dev.kaptan.linux.Rootless}. It keeps running when this process exits, and a later {@link #start}
 * reuses it.
 *
 * <p>Only one process at a time may manage the directory.
 */
public final class EmbeddedEngine {

    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedEngine.class);

    private final EngineSettings settings;
    private final EngineDirectoryLayout files;
    private final ContainerdProcess process;
    private final ContainerdLogRotator log;

    /**
     * Creates the engine without starting it or writing files.
     *
     * @throws ContainerRuntimeException if the directory's path is too long for a socket
     */
    public EmbeddedEngine(EngineSettings settings) {
        this.settings = settings;
        this.files = new EngineDirectoryLayout(settings.directory());
        this.process = new ContainerdProcess(files);
        this.log = new ContainerdLogRotator(files.log());
    }

    /** Returns whether an engine was started in this directory and not removed. */
    public static boolean isSetUp(Path directory) {
        return Files.exists(directory.resolve(EngineDirectoryLayout.CONFIG));
    }

    /**
     * Returns the directory in which all nodes record their image pulls, even if the engine is
     * Docker.
     */
    public static Path pullRecords(Path directory) {
        return directory.resolve(EngineDirectoryLayout.PULL_RECORDS);
    }

    /**
     * Returns the cluster's Pod CIDR, which nothing else on the host uses. It is chosen on the
     * first call and kept until the engine is removed.
     */
    public static IpPrefix podRange(Path directory) {
        try {
            return PodCidrAllocator.ofHost().of(new EngineDirectoryLayout(directory));
        } catch (IOException e) {
            throw EngineSetupErrors.of(e, directory);
        }
    }

    /** Like {@link #podRange(Path)}, but chooses among the ranges that remain on the given host. */
    public static IpPrefix podRange(Path directory, HostNetworks host) {
        try {
            return PodCidrAllocator.ofHost().of(new EngineDirectoryLayout(directory), host);
        } catch (IOException e) {
            throw EngineSetupErrors.of(e, directory);
        }
    }

    /**
     * Assigns a given Pod CIDR, such as that of a cluster that this host joins.
     *
     * @throws ContainerRuntimeException if another cluster on the host uses it
     */
    public static void usePodRange(Path directory, IpPrefix range) {
        try {
            PodCidrAllocator.ofHost().use(range, new EngineDirectoryLayout(directory));
        } catch (IOException e) {
            throw EngineSetupErrors.of(e, directory);
        }
    }

    /** Returns the ranges that the host's other embedded engines have claimed, running or not. */
    public static List<IpPrefix> rangesOfOthers(Path directory) {
        return PodCidrAllocator.ofHost().claims().ofOthers(directory);
    }

    /** Returns the Pod CIDR that the engine has already claimed, or null. */
    public static @Nullable IpPrefix claimedPodRange(Path directory) {
        try {
            return PodCidrAllocator.readRecorded(
                    directory.resolve(EngineDirectoryLayout.POD_RANGE));
        } catch (IOException e) {
            throw EngineSetupErrors.of(e, directory);
        }
    }

    /** Returns the name of the top-level cgroup that {@link #remove} removes. */
    public static String cgroup(Path directory) {
        return new EngineDirectoryLayout(directory).cgroup();
    }

    /** Returns a {@code ctr} command line for the Pods and images of the engine in a directory. */
    public static List<String> ctrCommand(Path directory, String... arguments) {
        return new EngineDirectoryLayout(directory).ctrCommand(arguments);
    }

    public static ContainerFreezer freezer(Path directory) {
        var files = new EngineDirectoryLayout(directory);
        return new ContainerdFreezer(files.socket(), files.ctrCommand());
    }

    /**
     * Returns a node's CNI directories, by the standard paths under which add-ons look for them.
     */
    public static Map<Path, Path> cniDirectories(Path directory, String node) {
        var files = new EngineDirectoryLayout(directory);
        return Map.of(
                Path.of("/etc/cni/net.d"), files.network(node),
                Path.of("/opt/cni/bin"), files.cniPlugins());
    }

    /**
     * Returns the CRI settings with which a node uses the engine.
     *
     * @param logs the directory for the node's container logs
     * @param podRanges the cluster's Pod CIDR, or one of each IP family with a comma between them
     * @param builtInCni false if an add-on provides the CNI configuration
     */
    public static CriSettings client(
            Path directory, String node, Path logs, String podRanges, boolean builtInCni) {
        var files = new EngineDirectoryLayout(directory);
        var network =
                new CniSettings.Bridge(
                        files.network(node),
                        files.addresses(),
                        files.bridge(),
                        PodCidrs.parse(podRanges),
                        files.iptables(),
                        builtInCni,
                        files.hasSeparateNodes() ? files.nodeBridge() : null,
                        new NodeWrappers(files)::linkLaunchers);
        return CriSettings.of(node, files.socket(), node, logs, network).withCgroup(files.cgroup());
    }

    /**
     * Downloads the programs that {@link #start} would.
     *
     * @throws ContainerRuntimeException with a one-line, actionable message
     */
    public static void install(Path directory, Consumer<String> progress)
            throws IOException, InterruptedException {
        var files = new EngineDirectoryLayout(directory);
        try (var lock = DirectoryLock.acquire(files.directory())) {
            new EngineInstaller(directory.resolve(EngineDirectoryLayout.PROGRAMS), progress)
                    .programs();
        }
    }

    /** Returns containerd and the parents of its containers. */
    public static Stream<ProcessHandle> processes(Path directory) {
        if (!isSetUp(directory)) {
            return Stream.of();
        }
        var containerd = new ContainerdProcess(new EngineDirectoryLayout(directory));
        return Stream.concat(containerd.find().stream(), containerd.shims().stream());
    }

    /**
     * Starts the engine and returns once it is serving. Downloads any missing programs first. An
     * engine that is already running with these settings is reused.
     *
     * @param progress receives a message for each slow step
     * @throws ContainerRuntimeException {@code ENGINE_UNAVAILABLE} with a one-line, actionable
     *     message
     */
    public void start(Consumer<String> progress) throws InterruptedException {
        try (var lock = DirectoryLock.acquire(files.directory())) {
            PrivateDirectories.restrict(files.directory());
            var engineBinaries =
                    adaptToHost(new EngineInstaller(settings.programs(), progress).programs());
            prepare(engineBinaries);
            var snapshotter = OverlaySupportCheck.detectSnapshotter(files.directory());
            var config =
                    RegistryEnvironment.of(System.getenv()).fingerprintComment()
                            + new ContainerdConfig(
                                            files,
                                            engineBinaries,
                                            settings.nodes(),
                                            snapshotter,
                                            !allowsNegativeOomScores(),
                                            settings.registries(),
                                            files.needsWrappers())
                                    .text();
            if (snapshotter == Snapshotter.NATIVE && !config.equals(writtenConfig())) {
                progress.accept(
                        OverlaySupportCheck.UNSUPPORTED_WARNING.formatted(files.directory()));
            }
            if (process.find().isEmpty()
                    || !process.isListening()
                    || !config.equals(writtenConfig())) {
                process.stop();
                new ContainerProbe(files).run(engineBinaries.runc());
                DurableFiles.write(files.config(), config); // it may contain registry passwords

                process.start(engineBinaries, System.getenv());
            }
            process.find().ifPresent(containerd -> OomScores.protect(containerd.pid()));
            new BuiltInImageImporter(files).load();
        } catch (IOException e) {
            throw EngineSetupErrors.of(e, settings.directory());
        }
    }

    private EngineBinaries adaptToHost(EngineBinaries binaries) throws IOException {
        var host =
                HostCapabilities.probe(
                        CgroupTree.MOUNT_POINT, files.cgroup(), UserNamespace.isInitial());
        host.recordFor(files.socket());
        return new NodeWrappers(files).adapt(binaries, host);
    }

    /** Tries it, because CAP_SYS_RESOURCE does not suffice in a user namespace. */
    private static boolean allowsNegativeOomScores() {
        return Program.of("sh", "-c", "echo -998 >/proc/self/oom_score_adj").run().exitCode() == 0;
    }

    private void prepare(EngineBinaries engineBinaries) throws IOException {
        for (var node : settings.nodes()) {
            Files.createDirectories(files.network(node));
        }
        new RegistryHostsWriter(settings.registries()).write(files.registries());
        NodeWrappers.link(files.iptables(), engineBinaries.iptables());
        NodeWrappers.link(files.ip6tables(), engineBinaries.iptables().resolveSibling("ip6tables"));
        NodeWrappers.link(files.ctr(), engineBinaries.ctr());
        new NodeWrappers(files).write(engineBinaries, settings.nodes());
        sharePodNamespaces();
    }

    /**
     * Lets the node agent of a service mesh see the namespaces of later Pods, also on a host
     * without shared mounts. {@code ip netns} does the same. A new mount would hide those that
     * exist.
     */
    private static void sharePodNamespaces() throws IOException {
        var directory = Files.createDirectories(Path.of("/run/netns"));
        if (HostMounts.isMountPoint(directory) || EngineUninstaller.children(directory).isEmpty()) {
            var failure = HostMounts.makeShared(directory);
            if (failure != null) {
                LOG.debug("{} is not a shared mount: {}", directory, failure);
            }
        }
    }

    /** Returns whether a running container has mounted its node's CNI configuration. */
    public static boolean isCniInstaller(Path directory, String node, String containerId) {
        var files = new EngineDirectoryLayout(directory);
        try {
            return new ObjectMapper()
                    .readTree(files.tasks().resolve(containerId).resolve("config.json").toFile())
                    .findValuesAsText("source")
                    .contains(files.network(node).toRealPath().toString());
        } catch (IOException exited) {
            return false;
        }
    }

    private String writtenConfig() throws IOException {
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
        return process.isListening();
    }

    /**
     * Writes what containerd is waiting for to a file that all nodes on this host read. An empty
     * string deletes the file.
     */
    void publishWaitReason(String what) {
        try {
            if (what.isEmpty()) {
                Files.deleteIfExists(files.waitReasonFile());
            } else {
                DurableFiles.write(files.waitReasonFile(), what);
            }
        } catch (IOException e) {
            LOG.debug("Failed to record what the engine is waiting for", e);
        }
    }

    /** Returns what the engine is waiting for or why it is not running; null if it is healthy. */
    public static @Nullable String waitReason(Path directory) {
        try {
            return Files.readString(new EngineDirectoryLayout(directory).waitReasonFile());
        } catch (IOException e) {
            return null;
        }
    }

    /** Stops the engine. Containers keep running, but their output is lost. Idempotent. */
    public void stop() {
        process.stop();
    }

    /** Returns whether the engine in this directory is serving. */
    public static boolean isRunning(Path directory) {
        return new ContainerdProcess(new EngineDirectoryLayout(directory)).isListening();
    }

    /**
     * Stops the engine and its {@link NodeNetwork}, and kills the containers that still run. Keeps
     * its data. Idempotent.
     */
    public static void shutDown(Path directory) throws IOException {
        var process = new ContainerdProcess(new EngineDirectoryLayout(directory));
        process.stop();
        process.killContainers();
        new NodeNetwork(directory).stop();
    }

    /**
     * Stops the engine and all its containers, and removes everything it created, in its directory
     * and elsewhere on the host. Idempotent.
     *
     * @param directory the engine directory, whether or not an engine ever ran there
     */
    public static void remove(Path directory) {
        var path = directory.toAbsolutePath().normalize();
        if (EngineDirectoryLayout.excessPathLength(path) > 0) {
            return; // the path is too long for any engine to have run there
        }
        try {
            new EngineUninstaller(new EngineDirectoryLayout(path)).run();
        } catch (IOException e) {
            throw EngineSetupErrors.unavailable(
                    "the container engine in %s cannot be removed: %s"
                            .formatted(directory, EngineSetupErrors.describe(e)));
        }
    }
}
