package dev.kaptan.controller.cronjob;

import io.fabric8.kubernetes.api.model.batch.v1.CronJobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.Job;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * What a CronJob needs at one instant.
 *
 * @param delete Jobs that are replaced or too old
 * @param run the time for which a Job is made after that, or null
 * @param status without the new Job
 * @param remarks Events
 * @param lookAgain the time until the next run, or null where none comes
 */
record CronJobPlan(
        List<Job> delete,
        @Nullable Instant run,
        CronJobStatus status,
        List<PlannedEvent> remarks,
        @Nullable Duration lookAgain) {
    CronJobPlan {
        delete = List.copyOf(delete);
        remarks = List.copyOf(remarks);
    }

    /** An Event about the CronJob. */
    record PlannedEvent(boolean normal, String reason, String message) {}
}
