package dev.kaptan.standalone.lifecycle;

import dev.kaptan.standalone.platform.ExternalPrograms;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.supervisor.PauseMarker;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Suspends a cluster's JVM and its containers, and resumes them. */
public record ClusterPauser(ClusterHandle cluster) {

    private PauseMarker marker() {
        return new PauseMarker(cluster.layout());
    }

    /**
     * Pauses the cluster, or completes an interrupted pause.
     *
     * @return false if it was paused already
     * @throws IllegalArgumentException if it is stopped or still starting
     */
    public boolean pause() throws IOException, InterruptedException {
        var state = cluster.state();
        boolean paused = state.phase() == ClusterState.Phase.PAUSED;
        var process = Objects.requireNonNull((paused ? state : cluster.requireRunning()).process());
        marker().write(process);
        // Suspend the JVM first; otherwise liveness probes would fail and restart the containers.
        Platform.current().setSuspended(process, true);
        setContainersPaused(true);
        return !paused;
    }

    /**
     * Resumes the cluster.
     *
     * @return false if it was not paused
     * @throws IllegalArgumentException if it is stopped
     */
    public boolean resume() throws IOException, InterruptedException {
        if (cluster.state().isStopped()) {
            throw cluster.notRunning();
        }
        return resumeIfPaused();
    }

    /**
     * Resumes a paused cluster. If its JVM was killed while paused, unpauses only the containers.
     */
    boolean resumeIfPaused() throws IOException, InterruptedException {
        if (!marker().exists()) {
            return false;
        }
        setContainersPaused(false);
        var process = cluster.state().process();
        if (process != null) {
            Platform.current().setSuspended(process, false);
        }
        marker().delete();
        return true;
    }

    /**
     * Pauses or unpauses the containers, ignoring those that have exited or are already in that
     * state.
     */
    private void setContainersPaused(boolean paused) throws IOException, InterruptedException {
        var layout = cluster.layout();
        var ctr = new CtrCommandLineBuilder(layout);
        var host = cluster.dockerHost();
        if (ctr.isInstalled()) {
            for (var task : ids(ctr.command("tasks", "ls", "-q"))) {
                ExternalPrograms.run(ctr.command("tasks", paused ? "pause" : "resume", task));
            }
        } else if (host != null) {
            var containers = new ArrayList<String>();
            for (var uid : layout.podUids()) {
                containers.addAll(
                        ids(
                                List.of(
                                        "docker",
                                        "-H",
                                        host,
                                        "ps",
                                        "-q",
                                        "--filter",
                                        "label=io.kubernetes.pod.uid=" + uid)));
            }
            if (!containers.isEmpty()) {
                containers.addAll(0, List.of("docker", "-H", host, paused ? "pause" : "unpause"));
                ExternalPrograms.run(containers);
            }
        }
    }

    private static List<String> ids(List<String> command) throws InterruptedException {
        return ExternalPrograms.run(command)
                .output()
                .lines()
                .filter(line -> line.matches("[0-9a-f]{12,}"))
                .toList();
    }
}
