package dev.kaptan.controller.job;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.pods.PodStatusQueries;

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
 * Counts terminated Pods exactly once, even if the controller crashes (KEP-2307). Their UIDs are
 * added to {@code uncountedTerminatedPods}, their finalizers are removed, and then the UIDs are
 * moved into the counters. Has no side effects; the caller writes each step to the API.
 */
final class JobPodAccounting {
    /** Upstream's MaxUncountedPods, which limits the size of the status. */
    static final int MAX_UNCOUNTED_PODS = 500;

    private final JobSnapshot state;
    private final JobPodCounts podCounts;
    private final @Nullable JobOutcome jobOutcome;
    private final Set<String> succeeded;
    private final Set<String> failed;
    private final List<Integer> indexes = new ArrayList<>();
    private final List<Pod> release = new ArrayList<>();

    private JobPodAccounting(JobSnapshot state, @Nullable JobOutcome jobOutcome) {
        this.state = state;
        this.jobOutcome = jobOutcome;
        podCounts = JobPodCounts.of(state);
        succeeded = new LinkedHashSet<>(state.uncounted().getSucceeded());
        failed = new LinkedHashSet<>(state.uncounted().getFailed());
    }

    /**
     * The result of one accounting step.
     *
     * @param status the status to write, without conditions
     * @param release the Pods whose finalizer is removed after the status is written
     * @param counted whether every terminated Pod is now in the counters
     */
    record AccountingPass(JobStatus status, List<Pod> release, boolean counted) {
        AccountingPass {
            release = List.copyOf(release);
        }
    }

    static AccountingPass pass(JobSnapshot state, @Nullable JobOutcome jobOutcome) {
        return new JobPodAccounting(state, jobOutcome).pass();
    }

    private AccountingPass pass() {
        var status = new JobStatusBuilder(state.status()).build();
        var held = new HashSet<String>();
        state.pods().stream()
                .filter(state::isTracked)
                .forEach(pod -> held.add(pod.getMetadata().getUid()));
        status.setSucceeded(
                JobSnapshot.orDefault(status.getSucceeded(), 0) + countReleased(succeeded, held));
        status.setFailed(
                JobSnapshot.orDefault(status.getFailed(), 0) + countReleased(failed, held));
        state.pods().stream()
                .filter(state::isTracked)
                .filter(this::canRemoveFinalizer)
                .sorted(Comparator.comparingInt(PodCompletionIndex::of))
                .takeWhile(pod ->
                        succeeded.size() + failed.size() + indexes.size() < MAX_UNCOUNTED_PODS)
                .forEach(this::count);
        if (state.indexed()) {
            var before = JobPodCounts.before(state, status.getCompletedIndexes());
            var completed = before.with(indexes);
            status.setCompletedIndexes(completed.count() == 0 ? null : completed.toString());
            status.setSucceeded(completed.count());
            var failedIndexes = podCounts.failedIndexes();
            status.setFailedIndexes(failedIndexes == null ? null : failedIndexes.toString());
        }
        status.setSucceeded(nonZero(status.getSucceeded()));
        status.setFailed(nonZero(status.getFailed()));
        status.setUncountedTerminatedPods(
                new UncountedTerminatedPods(List.copyOf(failed), List.copyOf(succeeded)));
        return new AccountingPass(
                status, release, release.isEmpty() && succeeded.size() + failed.size() == 0);
    }

    /** Converts 0 to null, because upstream omits zero counts from the status. */
    private static @Nullable Integer nonZero(Integer count) {
        return count == 0 ? null : count;
    }

    /**
     * Removes the Pods that no longer have the finalizer from {@code uncounted}, and returns their
     * number.
     */
    private static int countReleased(Set<String> uncounted, Set<String> held) {
        int before = uncounted.size();
        uncounted.retainAll(held);
        return before - uncounted.size();
    }

    private boolean canRemoveFinalizer(Pod pod) {
        return jobOutcome != null
                || OwnerReferences.isTerminating(state.job())
                || JobSnapshot.succeeded(pod)
                || (state.failed(pod) && !awaitsReplacement(pod));
    }

    private boolean awaitsReplacement(Pod pod) {
        var last = podCounts.toReplace().get(PodCompletionIndex.of(pod));
        return last != null && last.getMetadata().getUid().equals(pod.getMetadata().getUid());
    }

    private void count(Pod pod) {
        release.add(pod);
        var uid = pod.getMetadata().getUid();
        if (!state.hasValidIndex(pod) || failed.contains(uid)) {
            return;
        }
        if (JobSnapshot.succeeded(pod)) {
            if (state.indexed()) {
                // An indexed Job records the completion index instead of the UID, so that each
                // index counts once.
                indexes.add(PodCompletionIndex.of(pod));
            } else {
                succeeded.add(uid);
            }
        } else if (countsAsFailed(pod) && state.decide(pod).counts()) {
            failed.add(uid);
        }
    }

    /**
     * The Pods that a failed Job stops count as failed; those that a successful Job stops do not.
     */
    private boolean countsAsFailed(Pod pod) {
        return jobOutcome == null
                ? state.failed(pod)
                : !jobOutcome.success() || PodStatusQueries.phase(pod).equals("Failed");
    }
}
