package dev.kaptan.controller.cronjob;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.cronjob.CronJobPlan.PlannedEvent;

import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobStatusBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Decides which Jobs a CronJob starts and deletes. Pure: reads the snapshot, never the API. */
final class CronJobPlanner {
    /** Upstream's form of a missed time (RFC 1123 with a numeric zone). */
    private static final DateTimeFormatter MISSED =
            DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss Z", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    /** So many missed runs are worth a warning: the clock may be wrong. */
    private static final int MANY = 100;

    private final CronJob cronJob;
    private final CronJobSpec spec;
    private final Instant now;
    private final CronJobStatus status;
    private final List<Job> delete = new ArrayList<>();
    private final List<PlannedEvent> remarks = new ArrayList<>();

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
     * Plans once.
     *
     * @param jobs all that the CronJob controls, and all that its status names and that exist
     */
    static CronJobPlan plan(CronJob cronJob, List<Job> jobs, Instant now) {
        return new CronJobPlanner(cronJob, now).plan(jobs);
    }

    private CronJobPlan plan(List<Job> jobs) {
        jobs.forEach(this::follow);
        forgetMissing(jobs);
        delete.addAll(JobHistoryLimits.surplus(spec, jobs));
        if (OwnerReferences.terminating(cronJob) || Boolean.TRUE.equals(spec.getSuspend())) {
            return plan(null, null);
        }
        CronSchedule schedule;
        try {
            schedule = CronSchedule.parse(spec.getSchedule(), zone(cronJob));
        } catch (RuntimeException malformed) {
            remark(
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
            tellThatItIsNeverDue();
        }
        return plan(
                last != null && starts(schedule, start, last, jobs) ? last : null,
                next == null ? null : Duration.between(now, next));
    }

    /** As on the 31st of February. The words are upstream's. */
    private void tellThatItIsNeverDue() {
        remark(
                false,
                "InvalidSchedule",
                "invalid schedule: "
                        + spec.getSchedule()
                        + " : time difference between two schedules is less than 1 second");
    }

    private CronJobPlan plan(@Nullable Instant run, @Nullable Duration lookAgain) {
        return new CronJobPlan(delete, run, status, remarks, lookAgain);
    }

    /** The zone of {@code timeZone}, or that of this process. */
    static ZoneId zone(CronJob cronJob) {
        var zone = cronJob.getSpec().getTimeZone();
        return zone == null ? ZoneId.systemDefault() : ZoneId.of(zone);
    }

    private void remark(boolean normal, String reason, String message) {
        remarks.add(new PlannedEvent(normal, reason, message));
    }

    private static String name(Job job) {
        return job.getMetadata().getName();
    }

    private void follow(Job job) {
        var end = ScheduledJobs.end(job);
        boolean listed =
                status.getActive().stream()
                        .anyMatch(each -> job.getMetadata().getUid().equals(each.getUid()));
        if (end != null && listed) {
            strike(job);
            remark(
                    true,
                    "SawCompletedJob",
                    "Saw completed job: " + name(job) + ", condition: " + end);
        }
        if ("Complete".equals(end)) {
            succeeded(job.getStatus().getCompletionTime());
        }
    }

    private void succeeded(@Nullable String completion) {
        var time = ApiTimestamps.parse(completion);
        var before = ApiTimestamps.parse(status.getLastSuccessfulTime());
        if (time != null && (before == null || time.isAfter(before))) {
            status.setLastSuccessfulTime(completion);
        }
    }

    private void strike(Job job) {
        status.getActive().removeIf(each -> job.getMetadata().getUid().equals(each.getUid()));
    }

    private void forgetMissing(List<Job> jobs) {
        var uids = jobs.stream().map(job -> job.getMetadata().getUid()).toList();
        for (var reference : List.copyOf(status.getActive())) {
            if (!uids.contains(reference.getUid())) {
                status.getActive().remove(reference);
                remark(true, "MissingJob", "Active job went missing: " + reference.getName());
            }
        }
    }

    /** Whether a run starts now. Of several missed runs only the last does. */
    private boolean starts(CronSchedule schedule, Instant start, Instant run, List<Job> jobs) {
        Long deadline = spec.getStartingDeadlineSeconds();
        if (deadline != null && ApiTimestamps.later(run, deadline).isBefore(now)) {
            remark(
                    false,
                    "MissSchedule",
                    "Missed scheduled time to start a job: " + MISSED.format(run));
            return false;
        }
        if (deadline == null && missedMany(schedule, start, run)) {
            remark(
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
            remark(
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
            strike(job);
            if (status.getActive().size() < before) {
                delete.add(job);
            }
        }
    }

    private static boolean missedMany(CronSchedule schedule, Instant start, Instant last) {
        var run = schedule.next(start);
        for (int missed = 0; run != null && run.isBefore(last); missed++) {
            if (missed == MANY) {
                return true;
            }
            run = schedule.next(run);
        }
        return false;
    }

    private Instant lastOrCreation() {
        var last = ApiTimestamps.parse(status.getLastScheduleTime());
        return Objects.requireNonNullElse(
                last == null ? ApiTimestamps.parse(cronJob.getMetadata().getCreationTimestamp()) : last,
                now);
    }
}
