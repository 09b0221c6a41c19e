package dev.kaptan.controller.cronjob;

import io.fabric8.kubernetes.api.model.batch.v1.CronJobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.Job;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The actions for one sync of a CronJob.
 *
 * @param delete the Jobs that are replaced or exceed the history limits
 * @param run the scheduled time of the Job to create after the deletions, or null
 * @param status the status to write, not yet including the new Job
 * @param events the Events to record
 * @param requeueAfter the time until the next run, or null if there is none
 */
record CronJobPlan(
        List<Job> delete,
        @Nullable Instant run,
        CronJobStatus status,
        List<PlannedEvent> events,
        @Nullable Duration requeueAfter) {
    CronJobPlan {
        delete = List.copyOf(delete);
        events = List.copyOf(events);
    }

    /** An Event to record on the CronJob. */
    record PlannedEvent(boolean normal, String reason, String message) {}
}
