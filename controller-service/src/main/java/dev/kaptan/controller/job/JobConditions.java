package dev.kaptan.controller.job;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.fabric8.kubernetes.api.model.batch.v1.JobConditionBuilder;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Reads and updates the conditions of a Job. */
public final class JobConditions {
    private JobConditions() {}

    /** Returns the Complete or Failed condition, or null if the Job has not finished. */
    public static @Nullable JobCondition terminalCondition(Job job) {
        if (job.getStatus() == null) {
            return null;
        }
        for (var condition : job.getStatus().getConditions()) {
            boolean last =
                    condition.getType().equals("Complete") || condition.getType().equals("Failed");
            if (last && "True".equals(condition.getStatus())) {
                return condition;
            }
        }
        return null;
    }

    /**
     * Returns the conditions with the given one added or updated, or the same list if nothing
     * changes. A False condition is never added, only updated.
     */
    static List<JobCondition> with(
            List<JobCondition> conditions,
            String type,
            boolean status,
            @Nullable String reason,
            @Nullable String message,
            String now) {
        var next =
                new JobConditionBuilder()
                        .withType(type)
                        .withStatus(status ? "True" : "False")
                        .withReason(reason)
                        .withMessage(message)
                        .withLastProbeTime(now)
                        .withLastTransitionTime(now)
                        .build();
        var result = new ArrayList<>(conditions);
        for (int i = 0; i < result.size(); i++) {
            if (result.get(i).getType().equals(type)) {
                if (same(result.get(i), next)) {
                    return conditions;
                }
                result.set(i, next);
                return result;
            }
        }
        if (!status) {
            return conditions;
        }
        result.add(next);
        return result;
    }

    private static boolean same(JobCondition one, JobCondition other) {
        return one.getStatus().equals(other.getStatus())
                && Objects.equals(one.getReason(), other.getReason())
                && Objects.equals(one.getMessage(), other.getMessage());
    }
}
