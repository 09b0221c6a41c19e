package dev.kaptan.standalone.supervisor;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.helpers.UserException;
import dev.kaptan.linux.ProcessDefaults;
import dev.kaptan.linux.Rootless;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.runtime.embedded.NetworkToolsFetcher;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.datadir.DiskReserve;
import dev.kaptan.standalone.platform.InterruptNotice;
import dev.kaptan.standalone.supervisor.install.CacheTrainer;
import dev.kaptan.standalone.supervisor.install.CommandLineBuilder;
import dev.kaptan.standalone.supervisor.install.StartupCache;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Starts a cluster's process under a supervisor and waits until it is ready. */
public record ClusterLauncher(ClusterHandle cluster, PrintStream out) {

    /** The prefix of the lines in which the CLI reports errors. */
    private static final String ERROR = "kaptan: ";

    /**
     * Returns the cluster's state. First completes a stop that is under way, and stops a supervisor
     * that is waiting to restart a crashed cluster, so that the start is not delayed, or a cluster
     * whose supervisor was killed, so that the start gives it a new one. Its Pods keep running.
     */
    public ClusterState stateBeforeStart() throws IOException, InterruptedException {
        var state = cluster.state();
        if (hasLostSupervisor(state)) {
            out.println("The cluster's supervisor has exited: restarting the cluster");
        } else if (!state.isExiting()) {
            return state;
        }
        new ClusterStopper(cluster).stop(this::step);
        return cluster.state();
    }

    /** A store that runs alone is left to its user, who may be migrating it. */
    private boolean hasLostSupervisor(ClusterState state) {
        return state.process() != null
                && state.role() != ClusterProcessRole.STORE
                && new SupervisorClient(cluster.layout()).status() == null;
    }

    /**
     * Runs the cluster on this terminal until it is interrupted.
     *
     * @return the exit code of the cluster's process
     */
    public int runInForeground(ClusterProcessRole role, List<String> flags)
            throws IOException, InterruptedException {
        prepare();
        return new SupervisorMain(
                        cluster.directory(), role.command(), flags, clusterCommand(List.of()), true)
                .run();
    }

    /**
     * Starts the cluster in the background, printing its progress and its ready message.
     *
     * @throws UserException if it does not start, or cannot apply all of its options
     * @throws StartupException if it runs with them, but a node of this host is not ready
     */
    public SupervisorClient.Ready start(ClusterProcessRole role, List<String> flags)
            throws IOException, InterruptedException {
        prepare();
        var installation = cluster.installation();
        var command =
                new ArrayList<>(
                        installation.commandLines().helper(CommandLineBuilder.SUPERVISOR_CLASS));
        command.addAll(List.of(cluster.directory().toString(), role.command()));
        command.addAll(flags);
        command.add("--");
        command.addAll(
                clusterCommand(
                        List.of(
                                "-Dlogback.configurationFile=logback-file.xml",
                                "-Dkaptan.log=" + cluster.layout().log())));
        var supervisor =
                ProcessDefaults.start(new ProcessBuilder(command).redirectErrorStream(true));
        supervisor.getOutputStream().close();
        // Read until the supervisor closes its output, which it does once its socket is listening.
        var output = new String(supervisor.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (!output.contains(SupervisorMain.LISTENING)) {
            throw failure(output, output.strip());
        }
        var ready = awaitReady();
        if (role == ClusterProcessRole.CLUSTER) {
            new CacheTrainer(installation).startInBackground(StartupCache.FOR_CLUSTERS);
        }
        return ready;
    }

    /** Resumes the cluster if it is paused, and checks and downloads what its start needs. */
    public void prepare() throws IOException, InterruptedException {
        if (Rootless.isEntered()) {
            claimDirectory();
        }
        if (!cluster.isJoinedNode() && (cluster.exists() || Rootless.isEntered())) {
            new DiskReserve(cluster.directory()).requireSpaceToStart();
        }
        new ClusterPauser(cluster).resumeIfPaused();
        if (Rootless.isEntered()) {
            fetchPrograms();
        }
    }

    private void claimDirectory() throws IOException {
        try {
            DataDirectoryMarker.claim(cluster.directory());
        } catch (IOException e) {
            throw new IOException(DataDirectoryMarker.unwritableMessage(cluster.directory(), e), e);
        }
    }

    /** Without root, the cluster's own network may have no uplink, and has none without pasta. */
    private void fetchPrograms() throws IOException, InterruptedException {
        EmbeddedEngine.install(cluster.layout().engine(), this::step);
        var tools =
                new NetworkToolsFetcher(NetworkToolsFetcher.directory(cluster.layout().engine()));
        if (tools.needsFetch()) {
            tools.fetch(this::step);
            Optional.ofNullable(tools.failure()).ifPresent(why -> out.println("  Warning: " + why));
        }
    }

    private List<String> clusterCommand(List<String> properties) throws IOException {
        return cluster.installation().commandLines().cluster(properties);
    }

    /** Waits until a starting cluster is ready; see {@link #start}. */
    public SupervisorClient.Ready awaitReady() throws IOException {
        SupervisorClient.Ready ready;
        var advice = "the cluster keeps starting, and " + cluster.command("down") + " stops it";
        try (var _ = InterruptNotice.open(advice)) {
            ready = new SupervisorClient(cluster.layout()).awaitReady(this::step);
        }
        if (ready == null) {
            throw failure(
                    output(),
                    "see %s and %s".formatted(cluster.layout().output(), cluster.layout().log()));
        }
        ready.message().lines().forEach(out::println);
        if (!ready.error().isEmpty()) {
            throw ready.rejected()
                    ? new UserException(ready.error())
                    : new StartupException(ready.error(), null);
        }
        return ready;
    }

    /** Returns the error of the last start, if it failed. */
    public Optional<String> lastFailure() throws IOException {
        return firstError(output());
    }

    private String output() throws IOException {
        var file = cluster.layout().output();
        return Files.isReadable(file)
                ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                : "";
    }

    private static Optional<String> firstError(String output) {
        return output.lines()
                .filter(line -> line.startsWith(ERROR))
                .map(line -> line.substring(ERROR.length()))
                .findFirst();
    }

    private static UserException failure(String output, String hint) {
        return new UserException(firstError(output).orElse("the cluster did not start: " + hint));
    }

    private void step(String step) {
        out.println("  " + step);
    }
}
