package dev.kaptan.controller;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.election.LeaderElectionSettings;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.controller.manager.LeaderElectionRunner;
import dev.kaptan.controller.nodelifecycle.NodeHeartbeatTracker;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.time.InstantSource;
import java.util.List;

/** All controllers of a cluster as a plain object: upstream's kube-controller-manager. */
public final class ControllerManager implements AutoCloseable {
    private final LeaderElectionRunner leadership;

    /** What a candidate follows, too; null for a process that is the only one. */
    private final @Nullable SharedInformers followed;

    /**
     * Makes the controllers; none asks the server anything before {@link #start}.
     *
     * @param election null for a process that is the only one
     * @param client stays the caller's, as {@code controllers} and {@code events} do
     */
    public ControllerManager(
            ControllerSettings settings,
            @Nullable LeaderElectionSettings election,
            KubernetesClient client,
            ControllerFactory controllers,
            EventRecorder events,
            InstantSource clock) {
        var heartbeats = new NodeHeartbeatTracker(settings.nodeMonitorGracePeriod());
        followed = election == null ? null : new SharedInformers(client, events.skips());
        if (followed != null) {
            heartbeats.follow(followed, controllers.steadyClock());
        }
        leadership =
                new LeaderElectionRunner(
                        election,
                        client,
                        controllers,
                        events,
                        clock,
                        settings.writesAtOnce(),
                        new AllControllersFactory(settings, heartbeats));
    }

    /** Stands for election, or leads at once without one; returns before the controllers work. */
    public void start() {
        if (followed != null) {
            followed.start();
        }
        leadership.start();
    }

    /** Whether this process leads. */
    public boolean leading() {
        return leadership.leading();
    }

    /** The lists that the controllers still wait for; empty for a candidate. */
    public List<String> unsynced() {
        return leadership.unsynced();
    }

    /** Ends all controllers; they write nothing afterwards. */
    @Override
    public void close() {
        leadership.close();
        if (followed != null) {
            followed.close();
        }
    }
}
