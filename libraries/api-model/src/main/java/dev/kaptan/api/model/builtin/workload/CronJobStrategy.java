package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.builtin.pod.PodWarnings;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.helpers.cron.CronSchedule;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/** The strategy for CronJobs, based on upstream's registry/batch/cronjob. */
public final class CronJobStrategy extends SpecStatusStrategy {

    /**
     * Leaves space for the hyphen and ten digits that are appended to form a 63-character Job name.
     */
    private static final int MAX_NAME_LENGTH = 52;

    private static final String JOB = "spec.jobTemplate.spec";

    @Override
    public void applyDefaults(ObjectNode cronJob) {
        if (Json.at(cronJob, "spec", "jobTemplate", "spec") instanceof ObjectNode spec) {
            JobDefaults.applyToTemplate(spec);
        }
    }

    @Override
    public List<Cause> validateCreate(ObjectNode cronJob) {
        var errors = new FieldErrors();
        String name = Json.text(cronJob, "metadata", "name");
        if (name.length() > MAX_NAME_LENGTH) {
            errors.invalid("metadata.name", name, "must be no more than 52 characters");
        }
        validate(cronJob.path("spec"), errors);
        return errors.causes();
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode cronJob, ObjectNode old) {
        var errors = new FieldErrors();
        validate(cronJob.path("spec"), errors);
        return errors.causes();
    }

    private static void validate(JsonNode spec, FieldErrors errors) {
        validateSchedule(spec, errors);
        for (String count :
                List.of(
                        "startingDeadlineSeconds",
                        "successfulJobsHistoryLimit",
                        "failedJobsHistoryLimit")) {
            errors.requireNonNegative("spec." + count, spec.path(count).asLong(0));
        }
        JsonNode job = Json.at(spec, "jobTemplate", "spec");
        if (job.has("selector")) {
            errors.invalidValue(
                    JOB + ".selector", job.path("selector"), "`selector` will be auto-generated");
        }
        if (job.path("manualSelector").asBoolean(false)) {
            errors.notSupported(JOB + ".manualSelector", "true", List.of("nil", "false"));
        }
        JobSpecValidation.validate(job, JOB, errors);
    }

    private static void validateSchedule(JsonNode spec, FieldErrors errors) {
        String schedule = spec.path("schedule").asString("");
        if (schedule.isEmpty()) {
            errors.required("spec.schedule");
            return;
        }
        try {
            CronSchedule.parse(schedule, ZoneOffset.UTC);
        } catch (IllegalArgumentException e) {
            errors.invalid("spec.schedule", schedule, String.valueOf(e.getMessage()));
        }
        if (schedule.contains("TZ")) {
            errors.invalid(
                    "spec.schedule",
                    schedule,
                    "cannot use TZ or CRON_TZ in schedule, use timeZone field instead");
        }
        if (spec.has("timeZone")) {
            validateTimeZone(spec.path("timeZone").asString(""), errors);
        }
    }

    private static void validateTimeZone(String zone, FieldErrors errors) {
        if (zone.isEmpty()) {
            errors.invalid("spec.timeZone", zone, "timeZone must be nil or non-empty string");
        } else if (zone.equalsIgnoreCase("local")) {
            errors.invalid(
                    "spec.timeZone",
                    zone,
                    "timeZone must be an explicit time zone as defined in"
                            + " https://www.iana.org/time-zones");
        } else if (!isKnownZone(zone)) {
            errors.invalid("spec.timeZone", zone, "unknown time zone " + zone);
        }
    }

    private static boolean isKnownZone(String zone) {
        try {
            return ZoneId.getAvailableZoneIds().contains(ZoneId.of(zone).getId());
        } catch (DateTimeException e) {
            return false;
        }
    }

    @Override
    public List<String> warnings(ObjectNode cronJob, @Nullable ObjectNode old) {
        var warnings =
                new ArrayList<>(old == null ? PodWarnings.ofWorkloadName(cronJob) : List.of());
        warnings.addAll(
                PodWarnings.ofTemplate(cronJob, old, "spec", "jobTemplate", "spec", "template"));
        return warnings;
    }
}
