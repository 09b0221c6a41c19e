package dev.kaptan.controller;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.connect.ComponentIdentity;
import dev.kaptan.client.election.LeaderElectionSettings;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.controller.manager.LeaderElectionRunner;
import dev.kaptan.controller.nodelifecycle.NodeHeartbeatTracker;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Runs all controllers of a cluster, without Spring. The counterpart of kube-controller-manager.
 */
public final class ControllerManager implements AutoCloseable {
    public static final ComponentIdentity IDENTITY =
            new ComponentIdentity("kube-controller-manager", "kube-controller-manager", "");

    /** The controller that creates the {@code default} ServiceAccount of each namespace. */
    public static final String SERVICE_ACCOUNT_CONTROLLER = "serviceaccount-controller";

    private final LeaderElectionRunner leadership;

    /**
     * The informers that also run while this process is on standby; null without leader election.
     */
    private final @Nullable SharedInformers standbyInformers;

    /**
     * Creates the controllers; they make no API requests before {@link #start}. The caller remains
     * responsible for closing {@code client}, {@code controllers} and {@code events}.
     *
     * @param election null to disable leader election
     * @param informers creates a set of informers, which this manager closes
     * @throws IllegalArgumentException if the settings disable an unknown controller, or an added
     *     controller has an invalid name or that of a built-in one
     */
    public ControllerManager(
            ControllerSettings settings,
            @Nullable LeaderElectionSettings election,
            KubernetesClient client,
            Supplier<SharedInformers> informers,
            ControllerFactory controllers,
            EventRecorder events,
            InstantSource clock) {
        var heartbeats = new NodeHeartbeatTracker(settings.nodeLifecycle().monitorGracePeriod());
        standbyInformers = election == null ? null : informers.get();
        if (standbyInformers != null) {
            heartbeats.watchLeases(standbyInformers, controllers.monotonicClock());
        }
        leadership =
                new LeaderElectionRunner(
                        election,
                        client,
                        informers,
                        controllers,
                        events,
                        clock,
                        settings.maxConcurrentWrites(),
                        new AllControllersFactory(settings, heartbeats));
    }

    /**
     * Joins leader election, or leads immediately if it is disabled. Returns before the controllers
     * are running.
     */
    public void start() {
        if (standbyInformers != null) {
            standbyInformers.start();
        }
        leadership.start();
    }

    /** Returns whether this process is the leader. */
    public boolean isLeader() {
        return leadership.isLeader();
    }

    /** Returns the informers that have not synced yet; empty while on standby. */
    public List<String> unsynced() {
        return leadership.unsynced();
    }

    /**
     * Returns whether the controllers have started and none of their informers is still listing.
     */
    public boolean isPastListing() {
        return leadership.isPastListing();
    }

    /** Returns the names that {@link ControllerSettings#disabled} accepts. */
    public static Set<String> controllerNames() {
        return AllControllersFactory.names();
    }

    /** Stops all controllers; they make no writes afterwards. */
    @Override
    public void close() {
        leadership.close();
        if (standbyInformers != null) {
            standbyInformers.close();
        }
    }
}
