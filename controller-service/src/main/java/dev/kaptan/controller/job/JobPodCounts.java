package dev.kaptan.controller.job;

import dev.kaptan.controller.job.PodFailurePolicyMatcher.Action;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A Job's progress: the counts in its status plus those of its uncounted Pods.
 *
 * @param newlySucceeded succeeded Pods that the status does not count yet
 * @param newlyFailed failed Pods that the status does not count yet
 * @param completed the succeeded indexes; empty unless the Job is indexed
 * @param failedIndexes the indexes with no retries left; null without a per-index backoff limit
 * @param toReplace the last failed Pod of each index that needs a new Pod; its annotation holds the
 *     index's failure count (KEP-3850)
 */
record JobPodCounts(
        int succeeded,
        int failed,
        List<Pod> newlySucceeded,
        List<Pod> newlyFailed,
        CompletionIndexes completed,
        @Nullable CompletionIndexes failedIndexes,
        Map<Integer, Pod> toReplace) {

    static JobPodCounts of(JobSnapshot state) {
        var uncounted = state.uncounted();
        var succeeded = newlyTerminated(state, uncounted.getSucceeded(), JobSnapshot::succeeded);
        var failed = newlyTerminated(state, uncounted.getFailed(), state::failed);
        var completed = completed(state);
        var failedIndexes = state.hasBackoffLimitPerIndex() ? failedIndexes(state) : null;
        var status = state.status();
        return new JobPodCounts(
                state.indexed()
                        ? completed.count()
                        : JobSnapshot.orDefault(status.getSucceeded(), 0)
                                + succeeded.size()
                                + uncounted.getSucceeded().size(),
                JobSnapshot.orDefault(status.getFailed(), 0)
                        + uncounted.getFailed().size()
                        + (int) failed.stream().filter(pod -> state.decide(pod).counts()).count(),
                succeeded,
                failed,
                completed,
                failedIndexes,
                failedIndexes == null ? Map.of() : toReplace(state, completed, failedIndexes));
    }

    private static List<Pod> newlyTerminated(
            JobSnapshot state, List<String> counted, Predicate<Pod> ended) {
        var known = Set.copyOf(counted);
        return state.pods().stream()
                .filter(state::isTracked)
                .filter(pod -> !known.contains(pod.getMetadata().getUid()))
                .filter(state::hasValidIndex)
                .filter(ended)
                .toList();
    }

    private static CompletionIndexes completed(JobSnapshot state) {
        if (!state.indexed()) {
            return CompletionIndexes.NONE;
        }
        var more =
                state.pods().stream()
                        .filter(JobSnapshot::succeeded)
                        .filter(state::hasValidIndex)
                        .filter(JobSnapshot::hasFinalizer)
                        .map(PodCompletionIndex::of)
                        .toList();
        return before(state, state.status().getCompletedIndexes()).with(more);
    }

    static CompletionIndexes before(JobSnapshot state, @Nullable String text) {
        return text == null
                ? CompletionIndexes.NONE
                : CompletionIndexes.parse(text, state.requiredCompletions());
    }

    private static CompletionIndexes failedIndexes(JobSnapshot state) {
        var before = before(state, state.status().getFailedIndexes());
        if (JobOutcome.fromStatus(state) != null) {
            // Once the Job's outcome is decided, ignore further Pod failures: terminating the Job
            // causes them.
            return before;
        }
        var more =
                state.pods().stream()
                        .filter(state::isTracked)
                        .filter(state::hasValidIndex)
                        .filter(pod -> failsIndex(state, pod))
                        .map(PodCompletionIndex::of)
                        .toList();
        return before.with(more);
    }

    private static boolean failsIndex(JobSnapshot state, Pod pod) {
        if (!state.failed(pod)) {
            return false;
        }
        var decision = state.decide(pod);
        int limit = JobSnapshot.orDefault(state.spec().getBackoffLimitPerIndex(), 0);
        return decision.action() == Action.FAIL_INDEX
                || (decision.counts() && PodCompletionIndex.failuresBefore(pod) >= limit);
    }

    private static Map<Integer, Pod> toReplace(
            JobSnapshot state, CompletionIndexes completed, CompletionIndexes failedIndexes) {
        var active = indexes(state.active());
        var last = new HashMap<Integer, Pod>();
        for (var pod : state.pods()) {
            int index = PodCompletionIndex.of(pod);
            if (state.isTracked(pod)
                    && state.hasValidIndex(pod)
                    && state.failed(pod)
                    && !active.contains(index)
                    && !completed.contains(index)
                    && !failedIndexes.contains(index)) {
                last.merge(index, pod, JobPodCounts::later);
            }
        }
        return Map.copyOf(last);
    }

    private static Pod later(Pod one, Pod other) {
        return failures(one) <= failures(other)
                        && !PodFinishTime.of(other).isBefore(PodFinishTime.of(one))
                ? other
                : one;
    }

    private static int failures(Pod pod) {
        return PodCompletionIndex.failuresBefore(pod) + PodCompletionIndex.ignoredBefore(pod);
    }

    static Set<Integer> indexes(List<Pod> pods) {
        return pods.stream()
                .map(PodCompletionIndex::of)
                .filter(index -> index != PodCompletionIndex.NONE)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Returns the backoff record of a single index. */
    JobBackoffRecord backoffOf(int index) {
        var before = toReplace.get(index);
        return before == null
                ? JobBackoffRecord.NONE
                : new JobBackoffRecord(failures(before) + 1, PodFinishTime.of(before));
    }
}
