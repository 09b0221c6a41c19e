package dev.kaptan.controller.job;

import dev.kaptan.client.meta.Times;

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
record Conclusion(boolean success, String reason, String message) {
    private static final Conclusion LIMIT =
            failure("BackoffLimitExceeded", "Job has reached the specified backoff limit");
    private static final Conclusion DEADLINE =
            failure("DeadlineExceeded", "Job was active longer than specified deadline");
    private static final Conclusion INDEXES =
            failure(
                    "MaxFailedIndexesExceeded",
                    "Job has exceeded the specified maximal number of failed indexes");
    private static final Conclusion SOME_INDEXES =
            failure("FailedIndexes", "Job has failed indexes");

    static final Conclusion COMPLETED =
            new Conclusion(true, "CompletionsReached", "Reached expected number of succeeded pods");

    private static Conclusion failure(String reason, String message) {
        return new Conclusion(false, reason, message);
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
    static @Nullable Conclusion of(JobState state, Tally tally) {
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
    static @Nullable Conclusion known(JobState state) {
        for (var condition : state.status().getConditions()) {
            boolean success = condition.getType().equals("SuccessCriteriaMet");
            if (condition.getStatus().equals("True")
                    && (success || condition.getType().equals("FailureTarget"))) {
                return read(condition, success);
            }
        }
        return null;
    }

    private static Conclusion read(JobCondition condition, boolean success) {
        return new Conclusion(
                success,
                Objects.requireNonNullElse(condition.getReason(), ""),
                Objects.requireNonNullElse(condition.getMessage(), ""));
    }

    private static @Nullable Conclusion byPolicy(JobState state) {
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
    private static boolean restartedTooOften(JobState state) {
        if (!"OnFailure".equals(state.spec().getTemplate().getSpec().getRestartPolicy())) {
            return false;
        }
        int restarts = state.active().stream().mapToInt(Conclusion::restarts).sum();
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
                        .mapToInt(count -> JobState.or(count, 0))
                        .sum();
    }

    /** The time until {@code activeDeadlineSeconds}, or null where none runs. */
    static @Nullable Duration untilDeadline(JobState state) {
        Long limit = state.spec().getActiveDeadlineSeconds();
        var start = Times.parse(state.status().getStartTime());
        return limit == null || start == null || state.suspended() || state.resuming()
                ? null
                : Duration.between(state.now(), Times.later(start, limit));
    }

    private static @Nullable Conclusion byIndexes(JobState state, Tally tally) {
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
        int rule = SuccessRules.met(state, tally.completed());
        return rule < 0
                ? null
                : new Conclusion(true, "SuccessPolicy", "Matched rules at index " + rule);
    }
}
