package dev.kaptan.controller.job;

import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatusBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.UncountedTerminatedPods;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Counts ended Pods exactly once, however often the controller dies in between (KEP-2307): their
 * uids go into the status, then their finalizers are taken away, then the uids become numbers.
 * Pure; each pass is written before the next.
 */
final class JobPodAccounting {
    /** Upstream's MaxUncountedPods, which bounds the size of a status. */
    static final int MOST = 500;

    private final JobSnapshot state;
    private final JobPodCounts tally;
    private final @Nullable JobOutcome conclusion;
    private final Set<String> succeeded;
    private final Set<String> failed;
    private final List<Integer> indexes = new ArrayList<>();
    private final List<Pod> release = new ArrayList<>();

    private JobPodAccounting(JobSnapshot state, @Nullable JobOutcome conclusion) {
        this.state = state;
        this.conclusion = conclusion;
        tally = JobPodCounts.of(state);
        succeeded = new LinkedHashSet<>(state.uncounted().getSucceeded());
        failed = new LinkedHashSet<>(state.uncounted().getFailed());
    }

    /**
     * What one pass does.
     *
     * @param status to be written first, without conditions
     * @param release the Pods that lose their finalizer after that
     * @param counted whether every Pod that has ended is a number now
     */
    record AccountingPass(JobStatus status, List<Pod> release, boolean counted) {
        AccountingPass {
            release = List.copyOf(release);
        }
    }

    static AccountingPass pass(JobSnapshot state, @Nullable JobOutcome conclusion) {
        return new JobPodAccounting(state, conclusion).pass();
    }

    private AccountingPass pass() {
        var status = new JobStatusBuilder(state.status()).build();
        var held = new HashSet<String>();
        state.pods().stream()
                .filter(state::held)
                .forEach(pod -> held.add(pod.getMetadata().getUid()));
        status.setSucceeded(JobSnapshot.or(status.getSucceeded(), 0) + settle(succeeded, held));
        status.setFailed(JobSnapshot.or(status.getFailed(), 0) + settle(failed, held));
        state.pods().stream()
                .filter(state::held)
                .filter(this::mayGo)
                .sorted(Comparator.comparingInt(PodCompletionIndex::of))
                .takeWhile(pod -> succeeded.size() + failed.size() + indexes.size() < MOST)
                .forEach(this::count);
        if (state.indexed()) {
            var before = JobPodCounts.before(state, status.getCompletedIndexes());
            var completed = before.with(indexes);
            status.setCompletedIndexes(completed.count() == 0 ? null : completed.toString());
            status.setSucceeded(completed.count());
            var failedIndexes = tally.failedIndexes();
            status.setFailedIndexes(failedIndexes == null ? null : failedIndexes.toString());
        }
        status.setSucceeded(nonZero(status.getSucceeded()));
        status.setFailed(nonZero(status.getFailed()));
        status.setUncountedTerminatedPods(
                new UncountedTerminatedPods(List.copyOf(failed), List.copyOf(succeeded)));
        return new AccountingPass(
                status, release, release.isEmpty() && succeeded.size() + failed.size() == 0);
    }

    /** Upstream's status leaves these two out while they are 0. */
    private static @Nullable Integer nonZero(Integer count) {
        return count == 0 ? null : count;
    }

    /** Those whose finalizer is gone become a number. */
    private static int settle(Set<String> uncounted, Set<String> held) {
        int before = uncounted.size();
        uncounted.retainAll(held);
        return before - uncounted.size();
    }

    private boolean mayGo(Pod pod) {
        return conclusion != null
                || OwnerReferences.terminating(state.job())
                || JobSnapshot.succeeded(pod)
                || (state.failed(pod) && !awaitsReplacement(pod));
    }

    private boolean awaitsReplacement(Pod pod) {
        var last = tally.toReplace().get(PodCompletionIndex.of(pod));
        return last != null && last.getMetadata().getUid().equals(pod.getMetadata().getUid());
    }

    private void count(Pod pod) {
        release.add(pod);
        var uid = pod.getMetadata().getUid();
        if (!state.counts(pod) || failed.contains(uid)) {
            return;
        }
        if (JobSnapshot.succeeded(pod)) {
            if (state.indexed()) {
                // The index says enough to count the Pod once.
                indexes.add(PodCompletionIndex.of(pod));
            } else {
                succeeded.add(uid);
            }
        } else if ((state.failed(pod) || (conclusion != null && !conclusion.success()))
                && state.decide(pod).counts()) {
            failed.add(uid);
        }
    }
}
