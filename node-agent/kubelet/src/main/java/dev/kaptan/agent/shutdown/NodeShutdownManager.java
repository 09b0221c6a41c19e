package dev.kaptan.agent.shutdown;

import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.PodEviction;
import dev.kaptan.agent.shutdown.ShutdownGracePeriods.PriorityGroup;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.helpers.time.Deadline;

import io.fabric8.kubernetes.api.model.Pod;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Terminates the node's Pods before the host shuts down (KEP-2000, KEP-2712). Upstream delays the
 * shutdown with a logind inhibitor lock. This agent instead relies on the order in which systemd
 * stops services.
 */
public final class NodeShutdownManager {
    /** The message that explains why the node is not ready and admits no Pods. */
    public static final String MESSAGE = "node is shutting down";

    private static final Logger LOG = LoggerFactory.getLogger(NodeShutdownManager.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** How long to wait for the final Pod statuses to reach the API server, which may be down. */
    private static final Duration STATUS_FLUSH_TIMEOUT = Duration.ofSeconds(5);

    private final ShutdownGracePeriods periods;
    private final HostShutdownDetector detector;
    private final Supplier<? extends Collection<Pod>> pods;
    private final Function<String, ObservedPod> observed;
    private final BiConsumer<Pod, PodEviction> evict;
    private final InstantSource clock;
    private volatile boolean inProgress;

    /**
     * @param pods all Pods bound to the node, with their latest statuses
     * @param observed the runtime state of a Pod, by UID
     * @param evict terminates a Pod
     */
    public NodeShutdownManager(
            ShutdownGracePeriods periods,
            HostShutdownDetector detector,
            Supplier<? extends Collection<Pod>> pods,
            Function<String, ObservedPod> observed,
            BiConsumer<Pod, PodEviction> evict,
            InstantSource clock) {
        this.periods = periods;
        this.detector = detector;
        this.pods = pods;
        this.observed = observed;
        this.evict = evict;
        this.clock = clock;
    }

    public boolean isInProgress() {
        return inProgress;
    }

    /** Returns the extra time that the agent may take to stop. */
    public Duration maxDuration() {
        return periods.isEmpty() ? Duration.ZERO : periods.total().plus(STATUS_FLUSH_TIMEOUT);
    }

    /**
     * Terminates the Pods if the host is shutting down. Blocks until they have terminated or their
     * grace periods have expired.
     *
     * @param onStarted called once the node no longer admits Pods
     */
    public void beforeStop(Runnable onStarted) {
        if (periods.isEmpty() || !detector.isShuttingDown()) {
            return;
        }
        inProgress = true;
        LOG.info("The host is shutting down: terminating the node's Pods first");
        onStarted.run();
        try {
            var active = active();
            for (var group : periods.groups(active)) {
                terminate(group);
            }
            await(active, STATUS_FLUSH_TIMEOUT, this::isReported);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns the Pods to terminate. Skips static Pods, which restart with the host and must not be
     * marked as failed.
     */
    private List<Pod> active() {
        return pods.get().stream()
                .filter(pod -> !PodAccessors.isTerminal(pod) && !PodAccessors.isStatic(pod))
                .toList();
    }

    private void terminate(PriorityGroup group) throws InterruptedException {
        for (var pod : group.pods()) {
            var own = PodAccessors.gracePeriod(pod);
            var grace = own.compareTo(group.period()) < 0 ? own : group.period();
            evict.accept(
                    pod,
                    new PodEviction(
                            "Terminated",
                            grace,
                            "Pod was terminated in response to imminent node shutdown.",
                            true));
        }
        await(
                group.pods(),
                group.period(),
                pod -> observed.apply(PodAccessors.uid(pod)).running().isEmpty());
    }

    private boolean isReported(Pod pod) {
        return pods.get().stream()
                .filter(each -> PodAccessors.uid(each).equals(PodAccessors.uid(pod)))
                .allMatch(PodAccessors::isTerminal);
    }

    private void await(Collection<Pod> all, Duration atMost, Predicate<Pod> done)
            throws InterruptedException {
        Deadline.in(atMost, clock).await(POLL_INTERVAL, () -> all.stream().allMatch(done));
    }
}
