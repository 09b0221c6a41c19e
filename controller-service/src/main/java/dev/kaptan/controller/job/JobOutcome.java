package dev.kaptan.controller.job;

import dev.kaptan.client.meta.ApiTimestamps;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * How a Job ends. It is written twice: at once, so that the reason outlives the Pods that gave it,
 * and under the last type when no Pod is left (KEP-3998).
 */
record JobOutcome(boolean success, String reason, String message) {
    private static final JobOutcome LIMIT =
            failure("BackoffLimitExceeded", "Job has reached the specified backoff limit");
    private static final JobOutcome DEADLINE =
            failure("DeadlineExceeded", "Job was active longer than specified deadline");
    private static final JobOutcome INDEXES =
            failure(
                    "MaxFailedIndexesExceeded",
                    "Job has exceeded the specified maximal number of failed indexes");
    private static final JobOutcome SOME_INDEXES =
            failure("FailedIndexes", "Job has failed indexes");

    static final JobOutcome COMPLETED =
            new JobOutcome(true, "CompletionsReached", "Reached expected number of succeeded pods");

    private static JobOutcome failure(String reason, String message) {
        return new JobOutcome(false, reason, message);
    }

    /** The condition that stands from the decision on. */
    String firstType() {
        return success ? "SuccessCriteriaMet" : "FailureTarget";
    }

    /** The condition that makes the Job finished. */
    String lastType() {
        return success ? "Complete" : "Failed";
    }

    /** Why the Job must end now, or null. Reached completions are another matter. */
    static @Nullable JobOutcome of(JobSnapshot state, JobPodCounts tally) {
        var known = known(state);
        if (known != null) {
            return known;
        }
        var policy = byPolicy(state);
        if (policy != null) {
            return policy;
        }
        if (tally.failed() > state.backoffLimit() || restartedTooOften(state)) {
            return LIMIT;
        }
        var left = untilDeadline(state);
        if (left != null && !left.isPositive()) {
            return DEADLINE;
        }
        return state.indexed() ? byIndexes(state, tally) : null;
    }

    /** What an earlier look decided, or null. */
    static @Nullable JobOutcome known(JobSnapshot state) {
        for (var condition : state.status().getConditions()) {
            boolean success = condition.getType().equals("SuccessCriteriaMet");
            if (condition.getStatus().equals("True")
                    && (success || condition.getType().equals("FailureTarget"))) {
                return read(condition, success);
            }
        }
        return null;
    }

    private static JobOutcome read(JobCondition condition, boolean success) {
        return new JobOutcome(
                success,
                Objects.requireNonNullElse(condition.getReason(), ""),
                Objects.requireNonNullElse(condition.getMessage(), ""));
    }

    private static @Nullable JobOutcome byPolicy(JobSnapshot state) {
        if (state.spec().getPodFailurePolicy() == null) {
            return null;
        }
        for (var pod : state.pods()) {
            var message = state.failed(pod) ? state.decide(pod).message() : null;
            if (message != null) {
                return failure("PodFailurePolicy", message);
            }
        }
        return null;
    }

    /** With {@code restartPolicy: OnFailure} containers are retried in their Pod. */
    private static boolean restartedTooOften(JobSnapshot state) {
        if (!"OnFailure".equals(state.spec().getTemplate().getSpec().getRestartPolicy())) {
            return false;
        }
        int restarts = state.active().stream().mapToInt(JobOutcome::restarts).sum();
        return restarts > 0 && restarts >= state.backoffLimit();
    }

    private static int restarts(Pod pod) {
        var status = pod.getStatus();
        return status == null
                ? 0
                : Stream.concat(
                                status.getInitContainerStatuses().stream(),
                                status.getContainerStatuses().stream())
                        .map(ContainerStatus::getRestartCount)
                        .mapToInt(count -> JobSnapshot.or(count, 0))
                        .sum();
    }

    /** The time until {@code activeDeadlineSeconds}, or null where none runs. */
    static @Nullable Duration untilDeadline(JobSnapshot state) {
        Long limit = state.spec().getActiveDeadlineSeconds();
        var start = ApiTimestamps.parse(state.status().getStartTime());
        return limit == null || start == null || state.suspended() || state.resuming()
                ? null
                : Duration.between(state.now(), ApiTimestamps.later(start, limit));
    }

    private static @Nullable JobOutcome byIndexes(JobSnapshot state, JobPodCounts tally) {
        var failed = tally.failedIndexes();
        if (failed != null && failed.count() > 0) {
            Integer most = state.spec().getMaxFailedIndexes();
            if (most != null && failed.count() > most) {
                return INDEXES;
            }
            if (failed.count() + tally.completed().count() >= state.requiredCompletions()) {
                return SOME_INDEXES;
            }
        }
        int rule = SuccessPolicyMatcher.met(state, tally.completed());
        return rule < 0
                ? null
                : new JobOutcome(true, "SuccessPolicy", "Matched rules at index " + rule);
    }
}
