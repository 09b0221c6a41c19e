package dev.kaptan.controller.job;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.pods.PodState;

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
 * A Job and its Pods at one instant.
 *
 * @param released the uids of Pods whose finalizer was taken away, whatever the mirror still shows
 * @param settled whether the Pods are all there are: false while the mirror lags behind writes
 */
record JobSnapshot(Job job, List<Pod> pods, Set<String> released, boolean settled, Instant now) {
    /** Holds a Pod until it is counted in the status (KEP-2307). */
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

    /** Whether every index has retries of its own (KEP-3850). */
    boolean retriesByIndex() {
        return indexed() && spec().getBackoffLimitPerIndex() != null;
    }

    boolean suspended() {
        return Boolean.TRUE.equals(spec().getSuspend());
    }

    /** Whether the Job was resumed and its status still has the start time from before. */
    boolean resuming() {
        return !suspended()
                && status().getConditions().stream()
                        .anyMatch(each ->
                                each.getType().equals("Suspended")
                                        && each.getStatus().equals("True"));
    }

    int parallelism() {
        return or(spec().getParallelism(), 1);
    }

    int backoffLimit() {
        return or(spec().getBackoffLimit(), 6);
    }

    /** Indexed Jobs have completions; others may do without. */
    int requiredCompletions() {
        return or(spec().getCompletions(), 0);
    }

    static int or(@Nullable Integer value, int otherwise) {
        return value == null ? otherwise : value;
    }

    /** Whether a terminating Pod is replaced only when it has ended (KEP-3939). */
    boolean waitsForTheEnd() {
        return "Failed".equals(spec().getPodReplacementPolicy())
                || spec().getPodFailurePolicy() != null;
    }

    boolean failed(Pod pod) {
        var phase = PodState.phase(pod);
        return phase.equals("Failed")
                || (!waitsForTheEnd() && OwnerReferences.terminating(pod) && !phase.equals("Succeeded"));
    }

    static boolean succeeded(Pod pod) {
        return PodState.phase(pod).equals("Succeeded");
    }

    PodFailurePolicyMatcher.Decision decide(Pod pod) {
        var policy = spec().getPodFailurePolicy();
        return policy == null
                ? PodFailurePolicyMatcher.COUNTED
                : new PodFailurePolicyMatcher(policy.getRules()).decide(pod);
    }

    /** Whether the Pod is still to be counted, or at least to be let go. */
    boolean held(Pod pod) {
        return hasFinalizer(pod) && !released.contains(pod.getMetadata().getUid());
    }

    static boolean hasFinalizer(Pod pod) {
        return pod.getMetadata().getFinalizers().contains(FINALIZER);
    }

    /** Whether the Pod works for this Job: its index, if it needs one, is below the completions. */
    boolean counts(Pod pod) {
        int index = PodCompletionIndex.of(pod);
        return !indexed() || (index >= 0 && index < requiredCompletions());
    }

    List<Pod> active() {
        return pods.stream().filter(PodState::active).toList();
    }

    List<Pod> terminating() {
        return pods.stream()
                .filter(pod -> OwnerReferences.terminating(pod) && !PodState.finished(pod))
                .toList();
    }

    UncountedTerminatedPods uncounted() {
        var uncounted = status().getUncountedTerminatedPods();
        return uncounted == null ? new UncountedTerminatedPods() : uncounted;
    }

    /** The same with another version of the Job. */
    JobSnapshot with(Job next) {
        return new JobSnapshot(next, pods, released, settled, now);
    }

    JobSnapshot withReleased(Set<String> more) {
        var all = new HashSet<>(released);
        all.addAll(more);
        return new JobSnapshot(job, pods, all, settled, now);
    }

    /** What the mirror will show after these Pods were created. */
    JobSnapshot withCreated(List<Pod> created) {
        var all = new ArrayList<>(pods);
        all.addAll(created);
        return new JobSnapshot(job, all, released, settled, now);
    }

    /** What the mirror will show after these Pods were deleted. */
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
        return new JobSnapshot(job, after, released, settled, now);
    }

    private Pod terminating(Pod pod) {
        return new PodBuilder(pod)
                .editMetadata()
                .withDeletionTimestamp(ApiTimestamps.seconds(now))
                .endMetadata()
                .build();
    }
}
