package dev.kaptan.standalone.supervisor;

import dev.kaptan.agent.worker.NodePodStopper;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.standalone.platform.BootService;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Stops a cluster and its supervisor. The containers keep running. */
public record ClusterStopper(ClusterHandle cluster) {

    /** How long a cluster may take to stop. */
    public static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** How long a cluster and its Pods may take to stop. */
    public static final Duration TIMEOUT_WITH_PODS =
            TIMEOUT.plus(NodePodStopper.TIMEOUT).plusMinutes(2);

    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration PROGRESS_AFTER = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /**
     * Stops the cluster, and kills it if it is still running after five minutes.
     *
     * @return false if it was not running
     * @throws IOException if the processes cannot be terminated
     */
    public boolean stop(Consumer<String> progress) throws IOException, InterruptedException {
        return stop(progress, TIMEOUT, cluster.bootService());
    }

    boolean stop(Consumer<String> progress, Duration timeout, BootService service)
            throws IOException, InterruptedException {
        new ClusterPauser(cluster).resumeIfPaused();
        if (isStopped()) {
            return false;
        }
        Files.deleteIfExists(cluster.layout().foregroundMarker());
        if (!new SupervisorClient(cluster.layout()).stop()) {
            processes().limit(1).forEach(ProcessHandle::destroy);
        }
        if (!awaitExit(Collections.min(List.of(PROGRESS_AFTER, timeout)))) {
            progress.accept("Waiting for the services to stop");
            if (!awaitExit(timeout)) {
                service.expectExit();
                kill();
            }
        }
        Files.deleteIfExists(cluster.layout().clusterPid());
        Files.deleteIfExists(cluster.layout().supervisorPid());
        return true;
    }

    private void kill() throws IOException, InterruptedException {

        processes().forEach(ProcessHandle::destroyForcibly);
        if (!awaitExit(KILL_TIMEOUT)) {
            throw new IOException(
                    "the processes of the cluster in "
                            + cluster.directory()
                            + " cannot be terminated");
        }
    }

    /**
     * Returns the processes to stop, the supervisor first so that it does not restart the cluster.
     */
    private Stream<ProcessHandle> processes() {
        var processes = new ClusterProcessFinder(cluster.layout());
        return Stream.concat(
                Stream.ofNullable(processes.supervisor()), Stream.ofNullable(processes.cluster()));
    }

    private boolean isStopped() {
        return processes().findAny().isEmpty() && cluster.state().isStopped();
    }

    /**
     * Waits for the exit by polling, because {@link ProcessHandle#onExit} waits forever for a
     * zombie.
     */
    private boolean awaitExit(Duration timeout) throws InterruptedException {
        return Deadline.in(timeout).await(POLL_INTERVAL, this::isStopped);
    }
}
