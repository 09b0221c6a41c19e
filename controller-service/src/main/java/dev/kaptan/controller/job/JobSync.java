package dev.kaptan.controller.job;

import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.ownership.PodWriteResult;
import dev.kaptan.controller.pods.PodStatusQueries;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatusBuilder;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * One sync of a Job: decides its outcome, creates or deletes its Pods, counts them and writes its
 * status.
 */
final class JobSync {
    private final JobWriter writes;
    private final KubernetesRelease release;
    private JobSnapshot state;
    private JobStatus stored;
    private JobBackoffRecord backoff;
    private @Nullable JobOutcome jobOutcome;
    private @Nullable Duration requeueAfter;
    private @Nullable RuntimeException failure;

    /**
     * Prepares a sync.
     *
     * @param backoff the backoff record from the previous sync's {@link Result}
     */
    JobSync(
            JobSnapshot state,
            JobBackoffRecord backoff,
            JobWriter writes,
            KubernetesRelease release) {
        this.release = release;
        this.state = state;
        stored = state.status();
        this.backoff = backoff;
        this.writes = writes;
    }

    /**
     * The state carried to the next sync.
     *
     * @param state the snapshot, updated with this sync's writes
     * @param requeueAfter the delay before the next sync, or null
     * @param failure why a Pod write failed, or null
     */
    record Result(
            JobSnapshot state,
            JobBackoffRecord backoff,
            @Nullable Duration requeueAfter,
            @Nullable RuntimeException failure) {}

    Result sync() throws InterruptedException {
        if (state.status().getStartTime() == null && !state.suspended()) {
            edit(status -> status.setStartTime(ApiTimestamps.seconds(state.now())));
        }
        var podCounts = JobPodCounts.of(state);
        backoff = backoff.after(podCounts.newlySucceeded(), podCounts.newlyFailed());
        jobOutcome = JobOutcome.of(state, podCounts);
        if (jobOutcome == null) {
            manageJob(podCounts);
        } else {
            var failedIndexes = podCounts.failedIndexes();
            edit(status ->
                    status.setFailedIndexes(
                            failedIndexes == null ? null : failedIndexes.toString()));
            setCondition(jobOutcome.interimConditionType(), jobOutcome);
            execute(new JobPodStep.Terminate(state.active()));
        }
        countTerminatedPods();
        return new Result(state, backoff, requeueAfter, failure);
    }

    private void manageJob(JobPodCounts podCounts) throws InterruptedException {
        requeueWithin(JobOutcome.untilDeadline(state));
        boolean managed =
                state.expectationsSatisfied() && !OwnerReferences.isTerminating(state.job());
        if (managed) {
            execute(JobPodPlanner.plan(state, podCounts, backoff));
        }
        if (isComplete(podCounts)) {
            jobOutcome = JobOutcome.COMPLETED;
        } else if (managed) {
            suspendOrResume();
        }
    }

    private boolean isComplete(JobPodCounts podCounts) {
        Integer completions = state.spec().getCompletions();
        return state.active().isEmpty()
                && (completions == null
                        ? podCounts.succeeded() > 0
                        : podCounts.succeeded() >= completions);
    }

    private void requeueWithin(@Nullable Duration after) {
        if (after != null && (requeueAfter == null || after.compareTo(requeueAfter) < 0)) {
            requeueAfter = after;
        }
    }

    private void execute(JobPodStep step) throws InterruptedException {
        switch (step) {
            case JobPodStep.Create(List<Pod> pods) -> {
                var writeResult = recordFailure(writes.create(state.job(), pods));
                state = state.withCreated(writeResult.pods());
            }
            case JobPodStep.DeleteSurplus(List<Pod> pods) -> {
                state = state.withReleased(writes.removeFinalizers(pods));
                delete(pods);
            }
            case JobPodStep.Terminate(List<Pod> pods) -> delete(pods);
            case JobPodStep.BackOff(Duration left) -> requeueWithin(left);
            case JobPodStep.NoAction nothing -> {}
        }
    }

    private void delete(List<Pod> pods) throws InterruptedException {
        state = state.withDeleted(recordFailure(writes.delete(state.job(), pods)).pods());
    }

    private PodWriteResult recordFailure(PodWriteResult writeResult) {
        if (writeResult.failure() != null) {
            failure = writeResult.failure();
        }
        return writeResult;
    }

    private void suspendOrResume() {
        boolean suspend = state.suspended();
        var now = ApiTimestamps.seconds(state.now());
        var before = state.status().getConditions();
        var after =
                suspend
                        ? JobConditions.with(
                                before, "Suspended", true, "JobSuspended", "Job suspended", now)
                        : JobConditions.with(
                                before, "Suspended", false, "JobResumed", "Job resumed", now);
        if (after.equals(before)) {
            return;
        }
        edit(status -> {
            status.setConditions(after);
            if (!suspend) {
                status.setStartTime(now);
            } else if (release.enables(
                    FeatureGate.MUTABLE_SCHEDULING_DIRECTIVES_FOR_SUSPENDED_JOBS)) {
                status.setStartTime(null);
            }
        });
        requeueWithin(JobOutcome.untilDeadline(state));
        writes.recordEvent(
                state.job(),
                true,
                suspend ? "Suspended" : "Resumed",
                suspend ? "Job suspended" : "Job resumed");
    }

    /**
     * Counts terminated Pods in the status and removes their finalizers, repeating until none are
     * left.
     */
    private void countTerminatedPods() throws InterruptedException {
        boolean released = true;
        while (released) {
            var pass = JobPodAccounting.pass(state, jobOutcome);
            var conditions = state.status().getConditions();
            state = state.with(withStatus(pass.status()));
            edit(status -> {
                status.setConditions(conditions);
                setPodCounts(status);
            });
            boolean ended = jobOutcome != null && tryFinish(jobOutcome, pass.counted());
            if (!state.status().equals(stored)) {
                state = state.with(writes.updateStatus(state.job()));
                stored = state.status();
            }
            if (ended) {
                recordFinishedEvent(jobOutcome);
            }
            var gone = writes.removeFinalizers(pass.release());
            state = state.withReleased(gone);
            released = !gone.isEmpty();
        }
    }

    private void setPodCounts(JobStatus status) {
        var active = state.active();
        status.setActive(active.isEmpty() ? null : active.size());
        status.setReady((int) active.stream().filter(PodStatusQueries::isReady).count());
        status.setTerminating(state.terminating().size());
    }

    /**
     * Sets the interim condition, and finishes the Job if all its Pods have terminated and been
     * counted. Returns whether it finished.
     */
    private boolean tryFinish(JobOutcome outcome, boolean counted) {
        setCondition(outcome.interimConditionType(), outcome);
        if (!counted
                || !state.expectationsSatisfied()
                || !state.active().isEmpty()
                || !state.terminating().isEmpty()) {
            return false;
        }
        setCondition(outcome.terminalConditionType(), outcome);
        if (outcome.success()) {
            edit(status -> status.setCompletionTime(ApiTimestamps.seconds(state.now())));
        }
        return true;
    }

    private void setCondition(String type, JobOutcome outcome) {
        var now = ApiTimestamps.seconds(state.now());
        edit(status ->
                status.setConditions(
                        JobConditions.with(
                                status.getConditions(),
                                type,
                                true,
                                outcome.reason(),
                                outcome.message(),
                                now)));
    }

    private void recordFinishedEvent(@Nullable JobOutcome outcome) {
        if (outcome == null || outcome.success()) {
            writes.recordEvent(state.job(), true, "Completed", "Job completed");
        } else {
            writes.recordEvent(state.job(), false, outcome.reason(), outcome.message());
        }
    }

    private void edit(Consumer<JobStatus> change) {
        var status = new JobStatusBuilder(state.status()).build();
        change.accept(status);
        state = state.with(withStatus(status));
    }

    private Job withStatus(JobStatus status) {
        return new JobBuilder(state.job()).withStatus(status).build();
    }
}
