package dev.kaptan.controller.cronjob;

import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.batch.v1.CronJobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** Selects the finished Jobs that exceed the successful and failed history limits. */
final class JobHistoryLimits {
    private static final Comparator<Job> OLDEST_FIRST =
            Comparator.comparing((Job job) ->
                            Objects.requireNonNullElse(job.getStatus().getStartTime(), ""))
                    .thenComparing(job -> job.getMetadata().getName());

    private JobHistoryLimits() {}

    static List<Job> surplus(CronJobSpec spec, List<Job> jobs) {
        var surplus = new ArrayList<Job>();
        surplus.addAll(surplus(jobs, "Complete", spec.getSuccessfulJobsHistoryLimit()));
        surplus.addAll(surplus(jobs, "Failed", spec.getFailedJobsHistoryLimit()));
        return surplus;
    }

    private static List<Job> surplus(List<Job> jobs, String end, @Nullable Integer limit) {
        var ended =
                jobs.stream()
                        .filter(job ->
                                end.equals(ScheduledJobFactory.finishedCondition(job))
                                        && !OwnerReferences.isTerminating(job))
                        .sorted(OLDEST_FIRST)
                        .toList();
        return limit == null ? List.of() : ended.subList(0, Math.max(0, ended.size() - limit));
    }
}
