package dev.kaptan.controller.job;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.ownership.PodWriteResult;
import dev.kaptan.controller.pods.PodState;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatusBuilder;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** One look at a Job: decides, changes its Pods, counts them, and writes its status. */
final class JobSync {
    private final JobWriter writes;
    private JobSnapshot state;
    private JobStatus stored;
    private JobBackoffRecord streak;
    private @Nullable JobOutcome conclusion;
    private @Nullable Duration lookAgain;
    private @Nullable RuntimeException failure;

    /**
     * @param streak what {@link Result} told of the last look
     */
    JobSync(JobSnapshot state, JobBackoffRecord streak, JobWriter writes) {
        this.state = state;
        stored = state.status();
        this.streak = streak;
        this.writes = writes;
    }

    /**
     * What the next look must know.
     *
     * @param state the Job as it was written, and the Pods that the mirror may still show with
     *     their finalizer
     * @param lookAgain when the passing of time alone changes something, or null
     * @param failure why Pods could not be written, or null
     */
    record Result(
            JobSnapshot state,
            JobBackoffRecord streak,
            @Nullable Duration lookAgain,
            @Nullable RuntimeException failure) {}

    Result look() throws InterruptedException {
        if (state.status().getStartTime() == null && !state.suspended()) {
            edit(status -> status.setStartTime(ApiTimestamps.seconds(state.now())));
        }
        var tally = JobPodCounts.of(state);
        streak = streak.after(tally.newlySucceeded(), tally.newlyFailed());
        conclusion = JobOutcome.of(state, tally);
        if (conclusion == null) {
            goOn(tally);
        } else {
            var failedIndexes = tally.failedIndexes();
            edit(status ->
                    status.setFailedIndexes(
                            failedIndexes == null ? null : failedIndexes.toString()));
            condition(conclusion.firstType(), conclusion);
            carryOut(new JobPodStep.Terminate(state.active()));
        }
        account();
        return new Result(state, streak, lookAgain, failure);
    }

    private void goOn(JobPodCounts tally) throws InterruptedException {
        lookAt(JobOutcome.untilDeadline(state));
        boolean managed = state.settled() && !OwnerReferences.terminating(state.job());
        if (managed) {
            carryOut(JobPodPlanner.plan(state, tally, streak));
        }
        if (complete(tally)) {
            conclusion = JobOutcome.COMPLETED;
        } else if (managed) {
            suspendOrResume();
        }
    }

    private boolean complete(JobPodCounts tally) {
        Integer completions = state.spec().getCompletions();
        return state.active().isEmpty()
                && (completions == null ? tally.succeeded() > 0 : tally.succeeded() >= completions);
    }

    private void lookAt(@Nullable Duration after) {
        if (after != null && (lookAgain == null || after.compareTo(lookAgain) < 0)) {
            lookAgain = after;
        }
    }

    private void carryOut(JobPodStep step) throws InterruptedException {
        switch (step) {
            case JobPodStep.Create(List<Pod> pods) -> {
                var written = noted(writes.create(state.job(), pods));
                state = state.withCreated(written.pods());
            }
            case JobPodStep.DeleteSurplus(List<Pod> pods) -> {
                state = state.withReleased(writes.release(pods));
                delete(pods);
            }
            case JobPodStep.Terminate(List<Pod> pods) -> delete(pods);
            case JobPodStep.BackOff(Duration left) -> lookAt(left);
            case JobPodStep.NoAction nothing -> {}
        }
    }

    private void delete(List<Pod> pods) throws InterruptedException {
        state = state.withDeleted(noted(writes.delete(state.job(), pods)).pods());
    }

    private PodWriteResult noted(PodWriteResult written) {
        if (written.failure() != null) {
            failure = written.failure();
        }
        return written;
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
            }
        });
        lookAt(JobOutcome.untilDeadline(state));
        writes.announce(
                state.job(),
                true,
                suspend ? "Suspended" : "Resumed",
                suspend ? "Job suspended" : "Job resumed");
    }

    /** Counts until nothing is left to count; every pass stands in the status before the next. */
    private void account() throws InterruptedException {
        boolean released = true;
        while (released) {
            var pass = JobPodAccounting.pass(state, conclusion);
            var conditions = state.status().getConditions();
            state = state.with(withStatus(pass.status()));
            edit(status -> {
                status.setConditions(conditions);
                describePods(status);
            });
            boolean ended = conclusion != null && conclude(conclusion, pass.counted());
            if (!state.status().equals(stored)) {
                state = state.with(writes.updateStatus(state.job()));
                stored = state.status();
            }
            if (ended) {
                announce(conclusion);
            }
            var gone = writes.release(pass.release());
            state = state.withReleased(gone);
            released = !gone.isEmpty();
        }
    }

    private void describePods(JobStatus status) {
        var active = state.active();
        status.setActive(active.isEmpty() ? null : active.size());
        status.setReady((int) active.stream().filter(PodState::ready).count());
        status.setTerminating(state.terminating().size());
    }

    /** Returns whether the Job is finished now: its reason is known and no Pod is left. */
    private boolean conclude(JobOutcome why, boolean counted) {
        condition(why.firstType(), why);
        if (!counted
                || !state.settled()
                || !state.active().isEmpty()
                || !state.terminating().isEmpty()) {
            return false;
        }
        condition(why.lastType(), why);
        if (why.success()) {
            edit(status -> status.setCompletionTime(ApiTimestamps.seconds(state.now())));
        }
        return true;
    }

    private void condition(String type, JobOutcome why) {
        var now = ApiTimestamps.seconds(state.now());
        edit(status ->
                status.setConditions(
                        JobConditions.with(
                                status.getConditions(),
                                type,
                                true,
                                why.reason(),
                                why.message(),
                                now)));
    }

    private void announce(@Nullable JobOutcome why) {
        if (why == null || why.success()) {
            writes.announce(state.job(), true, "Completed", "Job completed");
        } else {
            writes.announce(state.job(), false, why.reason(), why.message());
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
