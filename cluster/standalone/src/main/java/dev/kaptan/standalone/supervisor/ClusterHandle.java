package dev.kaptan.standalone.supervisor;

import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.text.ShellQuoting;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.service.CpuQuota;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.platform.BootService;
import dev.kaptan.standalone.platform.NodeContainerEnvironment;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.supervisor.install.Installation;

import org.jspecify.annotations.Nullable;

import java.io.EOFException;
import java.io.IOException;
import java.io.PrintStream;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The cluster that a command operates on. It may be stopped, or not exist at all. */
public record ClusterHandle(Installation installation, Path directory) {

    public DataDirectoryLayout layout() {
        return new DataDirectoryLayout(directory);
    }

    /** Returns the cluster's name, or null if only its data directory identifies it. */
    public @Nullable String name() {
        return installation.nameOf(directory);
    }

    /** Returns the command line that a user would type to run a subcommand on this cluster. */
    public String command(String command) {
        var onHost = NodeContainerEnvironment.hostCommand();
        if (onHost != null) {
            return onHost.replace("%s", command);
        }
        var name = name();
        var selector =
                name == null
                        ? " --data-dir " + ShellQuoting.quote(directory.toString())
                        : name.equals(Installation.DEFAULT_CLUSTER) ? "" : " --name " + name;
        return installation.command() + " " + command + selector;
    }

    /** Whether a cluster was created here, or this host joined one. */
    public boolean exists() {
        return Files.exists(layout().pki()) || isJoinedNode();
    }

    /** Returns whether this host is a worker node of a cluster that runs elsewhere. */
    public boolean isJoinedNode() {
        return Files.exists(layout().membership());
    }

    /**
     * Rejects a command on a joined worker node.
     *
     * @param reason continues "another cluster, which", as in {@code has the keys}
     */
    public void requireNotJoined(String reason) {
        if (isJoinedNode()) {
            throw new UserException("this host is a node of another cluster, which " + reason);
        }
    }

    /** Whether this host is one of several control plane nodes. */
    public boolean hasSharedControlPlane() {
        return Files.exists(layout().controlPlane());
    }

    public boolean isSimulated() {
        return ClusterMetadata.read(directory).isSimulated();
    }

    /** Returns the address of the cluster's Docker engine, or null if it does not use Docker. */
    public @Nullable String dockerHost() {
        return ClusterMetadata.read(directory).dockerHost();
    }

    /** Returns the address of the engine that runs the cluster's container; null if it has none. */
    public @Nullable String outerEngine() {
        return ClusterMetadata.read(directory).outerEngine();
    }

    /** Returns the processes that have the cluster's namespaces, finding each only when needed. */
    public Stream<ProcessHandle> processes() {
        var finder = new ClusterProcessFinder(layout());
        return Stream.<Supplier<Stream<ProcessHandle>>>of(
                        () -> Stream.ofNullable(finder.cluster()),
                        () -> Stream.ofNullable(finder.supervisor()),
                        () -> EmbeddedEngine.processes(layout().engine()))
                .flatMap(Supplier::get);
    }

    public ClusterState state() {
        var supervisor = new SupervisorClient(layout()).status();
        var process = new ClusterProcessFinder(layout()).cluster();
        return new ClusterState(
                phase(supervisor, process),
                process,
                process == null ? ClusterProcessRole.CLUSTER : ClusterProcessFinder.roleOf(process),
                supervisor == null ? RestartHistory.NONE : supervisor.restarts());
    }

    /**
     * Returns the cluster's phase. A cluster counts as running even if its supervisor was killed.
     */
    private ClusterState.Phase phase(
            SupervisorClient.@Nullable Status supervisor, @Nullable ProcessHandle process) {
        if (supervisor != null && supervisor.stopping()) {
            return ClusterState.Phase.STOPPING;
        }
        if (supervisor != null && (!supervisor.ready() || process == null)) {
            return supervisor.ready() || supervisor.restarts().count() > 0
                    ? ClusterState.Phase.RESTARTING
                    : ClusterState.Phase.STARTING;
        }
        if (process == null) {
            return ClusterState.Phase.STOPPED;
        }
        return new PauseMarker(layout()).isPaused(process)
                ? ClusterState.Phase.PAUSED
                : ClusterState.Phase.RUNNING;
    }

    /**
     * Checks that a file of the cluster exists, and returns it.
     *
     * @throws UserException if there is no cluster, or it belongs to another user
     */
    public Path require(Path file) throws IOException {
        if (Files.isDirectory(directory) && !Files.isExecutable(directory)) {
            throw new UserException(
                    "the cluster in %s belongs to %s: run this as that user"
                            .formatted(directory, Files.getOwner(directory).getName()));
        }
        if (!Files.exists(file)) {
            throw new UserException(
                    "there is no cluster in %s: %s creates one"
                            .formatted(directory, command("up")));
        }
        return file;
    }

    /**
     * Checks that the cluster is not paused, because a request to it would hang.
     *
     * @throws UserException if it is
     */
    public void requireNotPaused() {
        // Check the pause marker file first: it is much cheaper than querying the state.
        if (new PauseMarker(layout()).exists() && state().phase() == ClusterState.Phase.PAUSED) {
            throw new UserException("Kaptan is paused: " + command("resume") + " resumes it");
        }
    }

    /**
     * Returns the state of a cluster that can respond to requests.
     *
     * @throws UserException if the cluster is stopped, starting or paused
     */
    public ClusterState requireRunning() {
        requireNotPaused();
        var state = state();
        if (state.isStopped() || state.phase() == ClusterState.Phase.STOPPING) {
            throw notRunning();
        }
        if (state.phase() != ClusterState.Phase.RUNNING) {
            throw new UserException("Kaptan is still starting: " + command("up") + " waits for it");
        }
        return state;
    }

    /**
     * Checks that no process of the cluster runs.
     *
     * @throws UserException if one does
     */
    public void requireStopped() {
        if (!state().isStopped()) {
            throw new UserException(
                    "Kaptan is running on %s: %s stops it".formatted(directory, command("down")));
        }
    }

    UserException notRunning() {
        return new UserException("Kaptan is not running: " + command("up") + " starts it");
    }

    /**
     * Sends a request to the running cluster and returns its message for the user.
     *
     * @throws UserException if the cluster rejects the request
     */
    public String request(String... request) throws IOException {
        try {
            return new ControlSocket(layout().clusterSocket())
                    .call(System.err::println, request)
                    .getFirst();
        } catch (EOFException e) {
            throw new IOException("Kaptan stopped before it responded: see " + layout().log(), e);
        } catch (SocketException e) {
            throw new IOException(
                    "the running cluster has no control socket: restart it with "
                            + command("restart"),
                    e);
        }
    }

    /**
     * Waits until the cluster has completed the requests of other commands, also of killed ones.
     * Volumes have any size, so it gives up only on a cluster that has fallen silent. The caller's
     * next request then fails, as it does if the cluster has exited.
     *
     * @param out is told the reason, if the cluster gives one
     */
    public void awaitRequests(PrintStream out) throws InterruptedException {
        var told = new AtomicBoolean();
        new ControlSocket(layout().clusterSocket())
                .tryCall(
                        CpuQuota.stretch(Duration.ofSeconds(30)),
                        reason -> {
                            if (!told.getAndSet(true)) {
                                out.println(reason);
                            }
                        },
                        "sync");
    }

    /** Returns the service that starts this cluster at boot. */
    public BootService bootService() {
        var name = name();
        var suffix =
                name == null
                        ? directory.toString().replaceAll("[^A-Za-z0-9_.-]", "-")
                        : name.equals(Installation.DEFAULT_CLUSTER) ? "" : "-" + name;
        return Platform.current().bootService("kaptan" + suffix, directory);
    }
}
