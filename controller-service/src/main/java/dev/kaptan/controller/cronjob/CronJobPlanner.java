package dev.kaptan.controller.cronjob;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.cronjob.CronJobPlan.PlannedEvent;
import dev.kaptan.helpers.cron.CronSchedule;
import dev.kaptan.helpers.time.GoTimeZones;

import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobStatusBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Decides which Jobs a CronJob creates and deletes. Reads only a snapshot, never the API. */
final class CronJobPlanner {

    /** The number of missed runs above which a warning about clock skew is recorded. */
    private static final int MAX_MISSED_RUNS = 100;

    private final CronJob cronJob;
    private final CronJobSpec spec;
    private final Instant now;
    private final CronJobStatus status;
    private final List<Job> delete = new ArrayList<>();
    private final List<PlannedEvent> events = new ArrayList<>();

    private CronJobPlanner(CronJob cronJob, Instant now) {
        this.cronJob = cronJob;
        this.now = now;
        spec = cronJob.getSpec();
        status =
                cronJob.getStatus() == null
                        ? new CronJobStatus()
                        : new CronJobStatusBuilder(cronJob.getStatus()).build();
        status.setActive(new ArrayList<>(status.getActive()));
    }

    /**
     * Plans one sync.
     *
     * @param jobs the Jobs that the CronJob controls, and the existing Jobs that its status lists
     */
    static CronJobPlan plan(CronJob cronJob, List<Job> jobs, Instant now) {
        return new CronJobPlanner(cronJob, now).plan(jobs);
    }

    private CronJobPlan plan(List<Job> jobs) {
        delete.addAll(JobHistoryLimits.surplus(spec, jobs));
        delete.forEach(this::removeFromActive);
        jobs.forEach(this::observe);
        removeMissingJobs(jobs);
        if (OwnerReferences.isTerminating(cronJob) || Boolean.TRUE.equals(spec.getSuspend())) {
            return plan(null, null);
        }
        CronSchedule schedule;
        try {
            schedule = CronSchedule.parse(spec.getSchedule(), zone(cronJob));
        } catch (RuntimeException malformed) {
            addEvent(
                    false,
                    "UnparseableSchedule",
                    "unparseable schedule: \"%s\" : %s"
                            .formatted(spec.getSchedule(), malformed.getMessage()));
            return plan(null, null);
        }
        var start = lastOrCreation();
        var last = schedule.last(start, now);
        var next = schedule.next(last == null ? start : last);
        if (last == null && next == null) {
            warnNeverDue();
        }
        return plan(
                last != null && shouldStart(schedule, start, last, jobs) ? last : null,
                next == null ? null : Duration.between(now, next));
    }

    /** Warns, with upstream's message, of a schedule that is never due, such as February 31. */
    private void warnNeverDue() {
        addEvent(
                false,
                "InvalidSchedule",
                "invalid schedule: "
                        + spec.getSchedule()
                        + " : time difference between two schedules is less than 1 second");
    }

    private CronJobPlan plan(@Nullable Instant run, @Nullable Duration requeueAfter) {
        return new CronJobPlan(delete, run, status, events, requeueAfter);
    }

    /** Returns the zone of {@code timeZone}, or the system default. */
    static ZoneId zone(CronJob cronJob) {
        var zone = cronJob.getSpec().getTimeZone();
        return zone == null ? ZoneId.systemDefault() : ZoneId.of(zone, GoTimeZones.ALIASES);
    }

    private void addEvent(boolean normal, String reason, String message) {
        events.add(new PlannedEvent(normal, reason, message));
    }

    private static String name(Job job) {
        return job.getMetadata().getName();
    }

    private void observe(Job job) {
        var end = ScheduledJobFactory.finishedCondition(job);
        boolean listed =
                status.getActive().stream()
                        .anyMatch(each -> job.getMetadata().getUid().equals(each.getUid()));
        if (end != null && listed) {
            removeFromActive(job);
            addEvent(
                    true,
                    "SawCompletedJob",
                    "Saw completed job: " + name(job) + ", condition: " + end);
        }
        if ("Complete".equals(end)) {
            recordSuccess(job.getStatus().getCompletionTime());
        }
    }

    private void recordSuccess(@Nullable String completion) {
        var time = ApiTimestamps.parse(completion);
        var before = ApiTimestamps.parse(status.getLastSuccessfulTime());
        if (time != null && (before == null || time.isAfter(before))) {
            status.setLastSuccessfulTime(completion);
        }
    }

    private void removeFromActive(Job job) {
        status.getActive().removeIf(each -> job.getMetadata().getUid().equals(each.getUid()));
    }

    private void removeMissingJobs(List<Job> jobs) {
        var uids = jobs.stream().map(job -> job.getMetadata().getUid()).toList();
        for (var reference : List.copyOf(status.getActive())) {
            if (!uids.contains(reference.getUid())) {
                status.getActive().remove(reference);
                addEvent(true, "MissingJob", "Active job went missing: " + reference.getName());
            }
        }
    }

    /**
     * Returns whether to start the latest due run, given the starting deadline and the concurrency
     * policy.
     */
    private boolean shouldStart(CronSchedule schedule, Instant start, Instant run, List<Job> jobs) {
        Long deadline = spec.getStartingDeadlineSeconds();
        if (deadline != null && ApiTimestamps.plusSecondsCapped(run, deadline).isBefore(now)) {
            return false; // Upstream looks only within the deadline, so it records no event.
        }
        if (deadline == null && missedTooMany(schedule, start, run)) {
            addEvent(
                    false,
                    "TooManyMissedTimes",
                    "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or"
                            + " check clock skew");
        }
        if (status.getActive().isEmpty()) {
            return true;
        }
        var policy = Objects.requireNonNullElse(spec.getConcurrencyPolicy(), "Allow");
        if (policy.equals("Forbid")) {
            addEvent(
                    true,
                    "JobAlreadyActive",
                    "Not starting job because prior execution is running and concurrency policy is"
                            + " Forbid");
            return false;
        }
        if (policy.equals("Replace")) {
            replace(jobs);
        }
        return true;
    }

    private void replace(List<Job> jobs) {
        for (var job : jobs) {
            int before = status.getActive().size();
            removeFromActive(job);
            if (status.getActive().size() < before) {
                delete.add(job);
            }
        }
    }

    private static boolean missedTooMany(CronSchedule schedule, Instant start, Instant last) {
        var run = schedule.next(start);
        for (int missed = 0; run != null && run.isBefore(last); missed++) {
            if (missed == MAX_MISSED_RUNS) {
                return true;
            }
            run = schedule.next(run);
        }
        return false;
    }

    private Instant lastOrCreation() {
        var last = ApiTimestamps.parse(status.getLastScheduleTime());
        return Objects.requireNonNullElse(
                last == null
                        ? ApiTimestamps.parse(cronJob.getMetadata().getCreationTimestamp())
                        : last,
                now);
    }
}
