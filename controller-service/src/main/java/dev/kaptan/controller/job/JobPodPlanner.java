package dev.kaptan.controller.job;

import dev.kaptan.controller.pods.PodDeletionOrder;

import io.fabric8.kubernetes.api.model.Pod;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/**
 * Plans the creations and deletions that bring a Job's active Pods to the desired number. Reads
 * only a snapshot, never the API.
 */
final class JobPodPlanner {
    /** Upstream's MaxPodCreateDeletePerSync. */
    static final int BURST = 500;

    private final JobSnapshot state;
    private final JobPodCounts podCounts;
    private final JobBackoffRecord backoff;
    private final List<Pod> active;

    private JobPodPlanner(JobSnapshot state, JobPodCounts podCounts, JobBackoffRecord backoff) {
        this.state = state;
        this.podCounts = podCounts;
        this.backoff = backoff;
        active = state.active();
    }

    /**
     * Returns the next step for a running Job. One sync either creates or deletes Pods.
     *
     * @param backoff the Job-wide failure backoff
     */
    static JobPodStep plan(JobSnapshot state, JobPodCounts podCounts, JobBackoffRecord backoff) {
        return new JobPodPlanner(state, podCounts, backoff).plan();
    }

    private JobPodStep plan() {
        int desired = state.suspended() ? 0 : desiredActive();
        var surplus = surplus(Math.max(0, active.size() - desired));
        if (!surplus.isEmpty()) {
            return new JobPodStep.DeleteSurplus(surplus.stream().limit(BURST).toList());
        }
        int ending = state.replacesOnlyFailedPods() ? state.terminating().size() : 0;
        int missing = Math.min(desired - ending - active.size(), BURST);
        return missing > 0 ? create(missing) : new JobPodStep.NoAction();
    }

    private int desiredActive() {
        Integer completions = state.spec().getCompletions();
        if (completions == null) {
            // Without completions (a work queue Job), start no new Pods once one has succeeded.
            return podCounts.succeeded() > 0 ? active.size() : state.parallelism();
        }
        return Math.clamp(completions - podCounts.succeeded(), 0, state.parallelism());
    }

    private List<Pod> surplus(int atLeast) {
        var ranked =
                active.stream()
                        .sorted(PodDeletionOrder.comparator(List.of(), state.now()))
                        .toList();
        var surplus = new ArrayList<Pod>();
        var rest = new ArrayList<Pod>();
        var taken = new HashSet<Integer>();
        for (var pod : ranked.reversed()) {
            boolean useful =
                    !state.indexed()
                            || (state.hasValidIndex(pod) && taken.add(PodCompletionIndex.of(pod)));
            (useful ? rest : surplus).add(pod);
        }
        while (surplus.size() < atLeast) {
            surplus.add(rest.removeLast());
        }
        return surplus;
    }

    private JobPodStep create(int missing) {
        if (!state.hasBackoffLimitPerIndex()) {
            var left = backoff.remainingBackoff(state.now());
            if (left.isPositive()) {
                return new JobPodStep.BackOff(left);
            }
        }
        var podFactory = new JobPodFactory(state.job());
        if (!state.indexed()) {
            return new JobPodStep.Create(
                    java.util.Collections.nCopies(missing, podFactory.withoutIndex()));
        }
        var indexes = nextIndexes(missing);
        var due = indexes.stream().filter(index -> remainingBackoff(index).isZero()).toList();
        if (due.isEmpty()) {
            return indexes.stream()
                    .map(this::remainingBackoff)
                    .min(Duration::compareTo)
                    .<JobPodStep>map(JobPodStep.BackOff::new)
                    .orElseGet(JobPodStep.NoAction::new);
        }
        return new JobPodStep.Create(due.stream().map(index -> pod(podFactory, index)).toList());
    }

    private List<Integer> nextIndexes(int missing) {
        var taken = podCounts.completed().with(JobPodCounts.indexes(active));
        if (state.replacesOnlyFailedPods()) {
            taken = taken.with(JobPodCounts.indexes(state.terminating()));
        }
        var failed = podCounts.failedIndexes();
        return (failed == null ? taken : taken.with(failed))
                .missing(missing, state.requiredCompletions());
    }

    private Duration remainingBackoff(int index) {
        return podCounts.backoffOf(index).remainingBackoff(state.now());
    }

    private Pod pod(JobPodFactory podFactory, int index) {
        if (!state.hasBackoffLimitPerIndex()) {
            return podFactory.withIndex(index);
        }
        var before = podCounts.toReplace().get(index);
        boolean counts = before != null && state.decide(before).counts();
        int failures =
                before == null ? 0 : PodCompletionIndex.failuresBefore(before) + (counts ? 1 : 0);
        int ignored =
                before == null ? 0 : PodCompletionIndex.ignoredBefore(before) + (counts ? 0 : 1);
        return podFactory.withIndex(index, failures, ignored);
    }
}
