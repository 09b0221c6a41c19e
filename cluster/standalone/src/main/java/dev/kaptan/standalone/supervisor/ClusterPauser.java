package dev.kaptan.standalone.supervisor;

import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.platform.Platform;

import java.io.IOException;
import java.io.PrintStream;
import java.util.Objects;

/** Suspends a cluster's JVM and its containers, and resumes them. */
public record ClusterPauser(ClusterHandle cluster) {

    private PauseMarker marker() {
        return new PauseMarker(cluster.layout());
    }

    private PodContainers containers() {
        return new PodContainers(cluster.layout());
    }

    /**
     * Pauses the cluster, or completes an interrupted pause.
     *
     * @return false if it was paused already
     * @throws UserException if it is stopped or still starting
     * @throws IOException if containers keep running
     */
    public boolean pause() throws IOException, InterruptedException {
        var state = cluster.state();
        boolean paused = state.phase() == ClusterState.Phase.PAUSED;
        var process = Objects.requireNonNull((paused ? state : cluster.requireRunning()).process());
        marker().write(process);
        // Suspend the JVM first; otherwise liveness probes would fail and restart the containers.
        Platform.current().setSuspended(process, true);
        setAgentsSuspended(true);
        var pods = cluster.layout().podUids();
        if (!containers().setPaused(containers().running(pods), true)
                && !containers().running(pods).isEmpty()) {
            throw new IOException(
                    "Kaptan is paused, but some containers cannot be paused and keep running: %s resumes it"
                            .formatted(cluster.command("resume")));
        }
        return !paused;
    }

    /**
     * Resumes the cluster, and says whether it was paused.
     *
     * @throws UserException if it is stopped
     */
    public void resume(PrintStream out) throws IOException, InterruptedException {
        if (cluster.state().isStopped()) {
            throw cluster.notRunning();
        }
        out.println(resumeIfPaused() ? "Kaptan has resumed." : "Kaptan is not paused.");
    }

    /**
     * Resumes a paused cluster. If its JVM was killed while paused, unpauses only the containers.
     */
    public boolean resumeIfPaused() throws IOException, InterruptedException {
        if (!marker().exists()) {
            return false;
        }
        containers().resumeAll(cluster.layout().podUids());
        var process = cluster.state().process();
        if (process != null) {
            Platform.current().setSuspended(process, false);
        }
        setAgentsSuspended(false);
        marker().delete();
        return true;
    }

    private void setAgentsSuspended(boolean suspended) throws IOException {
        for (var agent : new ClusterProcessFinder(cluster.layout()).agents()) {
            Platform.current().setSuspended(agent, suspended);
        }
    }
}
