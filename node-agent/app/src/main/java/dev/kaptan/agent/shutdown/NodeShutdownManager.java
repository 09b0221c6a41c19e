package dev.kaptan.agent.shutdown;

import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.PodEviction;
import dev.kaptan.agent.shutdown.ShutdownGracePeriods.PriorityGroup;
import dev.kaptan.agent.spec.PodAccessors;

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
 * Ends the node's Pods before its machine goes down (KEP-2000, KEP-2712). Upstream holds the
 * machine up by a lock of logind; this agent relies on the order in which its service is stopped.
 */
public final class NodeShutdownManager {
    /** Why the node is not ready, and takes no Pods. */
    public static final String MESSAGE = "node is shutting down";

    private static final Logger LOG = LoggerFactory.getLogger(NodeShutdownManager.class);
    private static final Duration LOOK = Duration.ofMillis(100);

    /** For the last statuses to reach the API, which may be gone already. */
    private static final Duration REPORTS = Duration.ofSeconds(5);

    private final ShutdownGracePeriods periods;
    private final HostShutdownDetector machine;
    private final Supplier<? extends Collection<Pod>> pods;
    private final Function<String, ObservedPod> observed;
    private final BiConsumer<Pod, PodEviction> evict;
    private final InstantSource clock;
    private volatile boolean underWay;

    /**
     * @param pods all that are bound to the node, with their newest statuses
     * @param observed what the runtime has of a Pod, by its uid
     * @param evict has a Pod end
     */
    public NodeShutdownManager(
            ShutdownGracePeriods periods,
            HostShutdownDetector machine,
            Supplier<? extends Collection<Pod>> pods,
            Function<String, ObservedPod> observed,
            BiConsumer<Pod, PodEviction> evict,
            InstantSource clock) {
        this.periods = periods;
        this.machine = machine;
        this.pods = pods;
        this.observed = observed;
        this.evict = evict;
        this.clock = clock;
    }

    public boolean isUnderWay() {
        return underWay;
    }

    /** How much longer than usual the agent may take to stop. */
    public Duration longest() {
        return periods.isEmpty() ? Duration.ZERO : periods.total().plus(REPORTS);
    }

    /**
     * Called when the agent stops: returns when the Pods have ended or their time is over; at once
     * where they shall go on.
     *
     * @param begun called once the node takes no Pods any more
     */
    public void beforeStop(Runnable begun) {
        if (periods.isEmpty() || !machine.goesDown()) {
            return;
        }
        underWay = true;
        LOG.info("the machine goes down: the node's Pods end first");
        begun.run();
        try {
            var active = active();
            for (var group : periods.groups(active)) {
                end(group);
            }
            await(active, REPORTS, this::isReported);
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }

    /** Static Pods begin again with the machine, so they must not count as failed. */
    private List<Pod> active() {
        return pods.get().stream()
                .filter(pod -> !PodAccessors.terminal(pod) && !PodAccessors.isStatic(pod))
                .toList();
    }

    private void end(PriorityGroup group) throws InterruptedException {
        for (var pod : group.pods()) {
            var own = PodAccessors.grace(pod);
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
                .allMatch(PodAccessors::terminal);
    }

    private void await(Collection<Pod> all, Duration atMost, Predicate<Pod> done)
            throws InterruptedException {
        var end = clock.instant().plus(atMost);
        while (!all.stream().allMatch(done) && clock.instant().isBefore(end)) {
            Thread.sleep(LOOK);
        }
    }
}
