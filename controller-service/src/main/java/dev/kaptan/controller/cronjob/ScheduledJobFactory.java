package dev.kaptan.controller.cronjob;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.job.JobConditions;

import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;

/** Builds and inspects the Jobs of a CronJob. */
final class ScheduledJobFactory {
    private static final String SCHEDULED = "batch.kubernetes.io/cronjob-scheduled-timestamp";

    private ScheduledJobFactory() {}

    /**
     * Builds the Job for a run. Its name is derived from the scheduled time, so that no run gets
     * two Jobs.
     */
    static Job build(CronJob cronJob, Instant run, ZoneId zone) {
        var template = cronJob.getSpec().getJobTemplate();
        var metadata = template.getMetadata();
        var time = run.truncatedTo(ChronoUnit.SECONDS).atZone(zone).toOffsetDateTime();
        var job =
                new JobBuilder()
                        .withNewMetadata()
                        .withNamespace(cronJob.getMetadata().getNamespace())
                        .withName(name(cronJob, run))
                        .withLabels(metadata == null ? null : metadata.getLabels())
                        .withAnnotations(metadata == null ? null : metadata.getAnnotations())
                        .addToAnnotations(
                                SCHEDULED, DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time))
                        .withOwnerReferences(OwnerReferences.controllerReference(cronJob))
                        .endMetadata()
                        .withSpec(template.getSpec());
        return job.build();
    }

    static String name(CronJob cronJob, Instant run) {
        return cronJob.getMetadata().getName() + "-" + run.getEpochSecond() / 60;
    }

    /** Returns {@code Complete}, {@code Failed}, or null if the Job has not finished. */
    static @Nullable String finishedCondition(Job job) {
        var last = JobConditions.terminalCondition(job);
        return last == null ? null : last.getType();
    }
}
