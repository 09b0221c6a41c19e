package dev.kaptan.rehearsal.cluster;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.memory.InMemoryBackend;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.rehearsal.judge.ClusterState;
import dev.kaptan.rehearsal.judge.Workload;
import dev.kaptan.service.CpuQuota;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Brings a cluster to rest: it waits, supplies what is missing, and moves the clock forward. */
record Settler(TestCluster cluster, Assumptions assumptions) {

    private static final Duration TIMEOUT = CpuQuota.stretch(Duration.ofMinutes(2));

    /** Ends a wait for real Pods that keep making progress, or for a pull. */
    private static final Duration REAL_TIMEOUT = Duration.ofHours(1);

    private static final Duration TIMER_STEP = Duration.ofMillis(100);
    private static final Duration POD_INTERVAL = Duration.ofMillis(100);

    /** Longer than the sync period of autoscalers, and than the first backoffs. */
    private static final Duration LONG_STEP = Duration.ofSeconds(61);

    /** Returns whether the components have work to do, and skips a short wait of theirs. */
    boolean isBusy() {
        var busy = cluster.busy();
        if (busy.equals(InMemoryBackend.WAITING_FOR_TIMERS)) {
            cluster.clock().advance(TIMER_STEP);
        }
        return !busy.isEmpty();
    }

    /** Returns once a jump of the clock changes nothing. */
    void settleSimulated(Supplier<ClusterState> states) throws InterruptedException {
        var deadline = Deadline.in(TIMEOUT);
        List<?> previous = null;
        while (true) {
            cluster.nodes().resync();
            awaitComponents(deadline);
            var state = states.get();
            if (assumptions.supply(state)) {
                previous = null;
                continue;
            }
            var progress = progressOf(state);
            if (progress.equals(previous)) {
                return;
            }
            previous = progress;
            cluster.clock().advance(LONG_STEP.plus(minReady(state)));
        }
    }

    /**
     * Returns once no Pod is under way. The clock jumps only for what waits for nothing else,
     * because that also shortens the backoff of Jobs.
     */
    void settleReal(Supplier<ClusterState> states, PodObserver pods) throws InterruptedException {
        var deadline = Deadline.in(REAL_TIMEOUT);
        List<?> previous = null;
        while (true) {
            awaitComponents(Deadline.in(TIMEOUT));
            long position = cluster.timeline().position();
            var state = states.get();
            if (pods.isUnderWay(state) || isBusy() || position != cluster.timeline().position()) {
                if (!deadline.pause(POD_INTERVAL)) {
                    throw new UserException("the Pods have not settled within an hour");
                }
            } else if (assumptions.supply(state)) {
                pods.retry();
            } else {
                var step =
                        minReady(state)
                                .plus(
                                        state.ofKind("HorizontalPodAutoscaler").isEmpty()
                                                ? Duration.ZERO
                                                : LONG_STEP);
                if (step.isZero() || progressOf(state).equals(previous)) {
                    return;
                }
                previous = progressOf(state);
                cluster.clock().advance(step);
            }
        }
    }

    private void awaitComponents(Deadline deadline) throws InterruptedException {
        do {
            if (!deadline.pause(Duration.ofMillis(1))) {
                throw new UserException(
                        "the cluster has not settled within %s; it is busy with %s"
                                .formatted(GoDuration.format(TIMEOUT), cluster.busy()));
            }
        } while (isBusy());
    }

    private static List<?> progressOf(ClusterState state) {
        return state.workloads().stream().map(Workload::progress).toList();
    }

    private static Duration minReady(ClusterState state) {
        return Duration.ofSeconds(
                state.workloads().stream()
                        .mapToInt(
                                each -> Json.at(each.object(), "spec", "minReadySeconds").asInt(0))
                        .max()
                        .orElse(0));
    }
}
