package dev.kaptan.controller.job;

import dev.kaptan.controller.pods.PodDeletionOrder;

import io.fabric8.kubernetes.api.model.Pod;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/**
 * Brings the running Pods of a Job to the wanted number. Pure: reads the snapshot, never the API.
 */
final class JobPodPlanner {
    /** Upstream's MaxPodCreateDeletePerSync. */
    static final int BURST = 500;

    private final JobSnapshot state;
    private final JobPodCounts tally;
    private final JobBackoffRecord streak;
    private final List<Pod> active;

    private JobPodPlanner(JobSnapshot state, JobPodCounts tally, JobBackoffRecord streak) {
        this.state = state;
        this.tally = tally;
        this.streak = streak;
        active = state.active();
    }

    /**
     * The next step of a Job that goes on. In one look Pods are either created or deleted.
     *
     * @param streak the failures over all indexes
     */
    static JobPodStep plan(JobSnapshot state, JobPodCounts tally, JobBackoffRecord streak) {
        return new JobPodPlanner(state, tally, streak).plan();
    }

    private JobPodStep plan() {
        int wanted = state.suspended() ? 0 : wanted();
        var surplus = surplus(Math.max(0, active.size() - wanted));
        if (!surplus.isEmpty()) {
            return new JobPodStep.DeleteSurplus(surplus.stream().limit(BURST).toList());
        }
        int ending = state.waitsForTheEnd() ? state.terminating().size() : 0;
        int missing = Math.min(wanted - ending - active.size(), BURST);
        return missing > 0 ? create(missing) : new JobPodStep.NoAction();
    }

    private int wanted() {
        Integer completions = state.spec().getCompletions();
        if (completions == null) {
            // A work queue is empty once a Pod has succeeded: the others finish what they have.
            return tally.succeeded() > 0 ? active.size() : state.parallelism();
        }
        return Math.clamp(completions - tally.succeeded(), 0, state.parallelism());
    }

    private List<Pod> surplus(int atLeast) {
        var ranked = active.stream().sorted(PodDeletionOrder.among(List.of(), state.now())).toList();
        var surplus = new ArrayList<Pod>();
        var rest = new ArrayList<Pod>();
        var taken = new HashSet<Integer>();
        for (var pod : ranked.reversed()) {
            boolean useful = !state.indexed() || (state.counts(pod) && taken.add(PodCompletionIndex.of(pod)));
            (useful ? rest : surplus).add(pod);
        }
        while (surplus.size() < atLeast) {
            surplus.add(rest.removeLast());
        }
        return surplus;
    }

    private JobPodStep create(int missing) {
        if (!state.retriesByIndex()) {
            var left = streak.left(state.now());
            if (left.isPositive()) {
                return new JobPodStep.BackOff(left);
            }
        }
        var template = new JobPodFactory(state.job());
        if (!state.indexed()) {
            return new JobPodStep.Create(
                    java.util.Collections.nCopies(missing, template.withoutIndex()));
        }
        var indexes = nextIndexes(missing);
        var due = indexes.stream().filter(index -> left(index).isZero()).toList();
        if (due.isEmpty()) {
            return indexes.stream()
                    .map(this::left)
                    .min(Duration::compareTo)
                    .<JobPodStep>map(JobPodStep.BackOff::new)
                    .orElseGet(JobPodStep.NoAction::new);
        }
        return new JobPodStep.Create(due.stream().map(index -> pod(template, index)).toList());
    }

    private List<Integer> nextIndexes(int missing) {
        var taken = tally.completed().with(JobPodCounts.indexes(active));
        if (state.waitsForTheEnd()) {
            taken = taken.with(JobPodCounts.indexes(state.terminating()));
        }
        var failed = tally.failedIndexes();
        return (failed == null ? taken : taken.with(failed))
                .missing(missing, state.requiredCompletions());
    }

    private Duration left(int index) {
        return tally.streakOf(index).left(state.now());
    }

    private Pod pod(JobPodFactory template, int index) {
        if (!state.retriesByIndex()) {
            return template.withIndex(index);
        }
        var before = tally.toReplace().get(index);
        boolean counts = before != null && state.decide(before).counts();
        int failures = before == null ? 0 : PodCompletionIndex.failuresBefore(before) + (counts ? 1 : 0);
        int ignored = before == null ? 0 : PodCompletionIndex.ignoredBefore(before) + (counts ? 0 : 1);
        return template.withIndex(index, failures, ignored);
    }
}
