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
 * Whether and why a Job succeeds or fails. The outcome is first recorded as an interim condition
 * (FailureTarget or SuccessCriteriaMet), so that the reason survives the deletion of the Pods. The
 * terminal condition follows once all Pods have terminated (KEP-3998).
 */
record JobOutcome(boolean success, String reason, String message) {
    private static final JobOutcome BACKOFF_LIMIT_EXCEEDED =
            failure("BackoffLimitExceeded", "Job has reached the specified backoff limit");
    private static final JobOutcome DEADLINE_EXCEEDED =
            failure("DeadlineExceeded", "Job was active longer than specified deadline");
    private static final JobOutcome MAX_FAILED_INDEXES_EXCEEDED =
            failure(
                    "MaxFailedIndexesExceeded",
                    "Job has exceeded the specified maximal number of failed indexes");
    private static final JobOutcome FAILED_INDEXES =
            failure("FailedIndexes", "Job has failed indexes");

    static final JobOutcome COMPLETED =
            new JobOutcome(true, "CompletionsReached", "Reached expected number of succeeded pods");

    private static JobOutcome failure(String reason, String message) {
        return new JobOutcome(false, reason, message);
    }

    /** Returns the condition type that is set as soon as the outcome is decided. */
    String interimConditionType() {
        return success ? "SuccessCriteriaMet" : "FailureTarget";
    }

    /** Returns the condition type that marks the Job as finished. */
    String terminalConditionType() {
        return success ? "Complete" : "Failed";
    }

    /**
     * Returns the outcome if the Job must terminate early, or null. Does not check whether {@code
     * completions} is reached.
     */
    static @Nullable JobOutcome of(JobSnapshot state, JobPodCounts podCounts) {
        var known = fromStatus(state);
        if (known != null) {
            return known;
        }
        var policy = byPolicy(state);
        if (policy != null) {
            return policy;
        }
        if (podCounts.failed() > state.backoffLimit() || restartedTooOften(state)) {
            return BACKOFF_LIMIT_EXCEEDED;
        }
        var left = untilDeadline(state);
        if (left != null && !left.isPositive()) {
            return DEADLINE_EXCEEDED;
        }
        return state.indexed() ? byIndexes(state, podCounts) : null;
    }

    /** Returns the outcome that an earlier sync recorded, or null. */
    static @Nullable JobOutcome fromStatus(JobSnapshot state) {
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

    /**
     * Returns whether container restarts under {@code restartPolicy: OnFailure} have reached the
     * backoff limit.
     */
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
                        .mapToInt(count -> JobSnapshot.orDefault(count, 0))
                        .sum();
    }

    /** Returns the time until {@code activeDeadlineSeconds}, or null if no deadline is running. */
    static @Nullable Duration untilDeadline(JobSnapshot state) {
        Long limit = state.spec().getActiveDeadlineSeconds();
        var start = ApiTimestamps.parse(state.status().getStartTime());
        return limit == null || start == null || state.suspended() || state.resuming()
                ? null
                : Duration.between(state.now(), ApiTimestamps.plusSecondsCapped(start, limit));
    }

    private static @Nullable JobOutcome byIndexes(JobSnapshot state, JobPodCounts podCounts) {
        var failed = podCounts.failedIndexes();
        if (failed != null && failed.count() > 0) {
            Integer most = state.spec().getMaxFailedIndexes();
            if (most != null && failed.count() > most) {
                return MAX_FAILED_INDEXES_EXCEEDED;
            }
            if (failed.count() + podCounts.completed().count() >= state.requiredCompletions()) {
                return FAILED_INDEXES;
            }
        }
        int rule = SuccessPolicyMatcher.match(state, podCounts.completed());
        return rule < 0
                ? null
                : new JobOutcome(true, "SuccessPolicy", "Matched rules at index " + rule);
    }
}
