package dev.kaptan.controller.job;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.pods.PodStatusQueries;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.UncountedTerminatedPods;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A snapshot of a Job and its Pods.
 *
 * @param released the UIDs of Pods whose finalizer was removed, even if the informer cache still
 *     shows it
 * @param expectationsSatisfied whether the Pod list is complete; false while the informer cache is
 *     behind this controller's writes
 */
record JobSnapshot(
        Job job, List<Pod> pods, Set<String> released, boolean expectationsSatisfied, Instant now) {
    /** The finalizer that keeps a Pod until it is counted in the Job's status (KEP-2307). */
    static final String FINALIZER = "batch.kubernetes.io/job-tracking";

    JobSnapshot {
        pods = List.copyOf(pods);
        released = Set.copyOf(released);
    }

    JobSpec spec() {
        return job.getSpec();
    }

    JobStatus status() {
        return job.getStatus() == null ? new JobStatus() : job.getStatus();
    }

    boolean indexed() {
        return "Indexed".equals(spec().getCompletionMode());
    }

    /** Returns whether each index has its own backoff limit (KEP-3850). */
    boolean hasBackoffLimitPerIndex() {
        return indexed() && spec().getBackoffLimitPerIndex() != null;
    }

    boolean suspended() {
        return Boolean.TRUE.equals(spec().getSuspend());
    }

    /** Returns whether the Job was resumed and its status still has the previous start time. */
    boolean resuming() {
        return !suspended()
                && status().getConditions().stream()
                        .anyMatch(each ->
                                each.getType().equals("Suspended")
                                        && each.getStatus().equals("True"));
    }

    int parallelism() {
        return orDefault(spec().getParallelism(), 1);
    }

    int backoffLimit() {
        return orDefault(spec().getBackoffLimit(), 6);
    }

    /** Returns {@code spec.completions}, or 0 if it is unset. */
    int requiredCompletions() {
        return orDefault(spec().getCompletions(), 0);
    }

    static int orDefault(@Nullable Integer value, int otherwise) {
        return value == null ? otherwise : value;
    }

    /** Returns whether a terminating Pod is replaced only once it has terminated (KEP-3939). */
    boolean replacesOnlyFailedPods() {
        return "Failed".equals(spec().getPodReplacementPolicy())
                || spec().getPodFailurePolicy() != null;
    }

    boolean failed(Pod pod) {
        var phase = PodStatusQueries.phase(pod);
        return phase.equals("Failed")
                || (!replacesOnlyFailedPods()
                        && OwnerReferences.isTerminating(pod)
                        && !phase.equals("Succeeded"));
    }

    static boolean succeeded(Pod pod) {
        return PodStatusQueries.phase(pod).equals("Succeeded");
    }

    PodFailurePolicyMatcher.Decision decide(Pod pod) {
        var policy = spec().getPodFailurePolicy();
        return policy == null
                ? PodFailurePolicyMatcher.COUNTED
                : new PodFailurePolicyMatcher(policy.getRules()).decide(pod);
    }

    /** Returns whether the Pod still has the tracking finalizer. */
    boolean isTracked(Pod pod) {
        return hasFinalizer(pod) && !released.contains(pod.getMetadata().getUid());
    }

    static boolean hasFinalizer(Pod pod) {
        return pod.getMetadata().getFinalizers().contains(FINALIZER);
    }

    /**
     * Returns whether the Pod counts for this Job: the Job is not indexed, or the Pod's index is
     * below the completions.
     */
    boolean hasValidIndex(Pod pod) {
        int index = PodCompletionIndex.of(pod);
        return !indexed() || (index >= 0 && index < requiredCompletions());
    }

    List<Pod> active() {
        return pods.stream().filter(PodStatusQueries::isActive).toList();
    }

    List<Pod> terminating() {
        return pods.stream()
                .filter(pod ->
                        OwnerReferences.isTerminating(pod) && !PodStatusQueries.isFinished(pod))
                .toList();
    }

    UncountedTerminatedPods uncounted() {
        var uncounted = status().getUncountedTerminatedPods();
        return uncounted == null ? new UncountedTerminatedPods() : uncounted;
    }

    /** Returns a copy with another version of the Job. */
    JobSnapshot with(Job next) {
        return new JobSnapshot(next, pods, released, expectationsSatisfied, now);
    }

    JobSnapshot withReleased(Set<String> more) {
        var all = new HashSet<>(released);
        all.addAll(more);
        return new JobSnapshot(job, pods, all, expectationsSatisfied, now);
    }

    /** Returns the state that the informer cache will show after these Pods are created. */
    JobSnapshot withCreated(List<Pod> created) {
        var all = new ArrayList<>(pods);
        all.addAll(created);
        return new JobSnapshot(job, all, released, expectationsSatisfied, now);
    }

    /** Returns the state that the informer cache will show after these Pods are deleted. */
    JobSnapshot withDeleted(List<Pod> deleted) {
        var uids =
                deleted.stream()
                        .map(pod -> pod.getMetadata().getUid())
                        .collect(Collectors.toUnmodifiableSet());
        var after =
                pods.stream()
                        .map(pod ->
                                uids.contains(pod.getMetadata().getUid()) ? terminating(pod) : pod)
                        .toList();
        return new JobSnapshot(job, after, released, expectationsSatisfied, now);
    }

    private Pod terminating(Pod pod) {
        return new PodBuilder(pod)
                .editMetadata()
                .withDeletionTimestamp(ApiTimestamps.seconds(now))
                .endMetadata()
                .build();
    }
}
