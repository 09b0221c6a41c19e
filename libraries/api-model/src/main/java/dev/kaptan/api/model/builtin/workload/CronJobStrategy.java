package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;

/** CronJobs, as upstream's registry/batch/cronjob treats them. */
public final class CronJobStrategy extends SpecStatusStrategy {

    /** A Job's name is that of its CronJob, a hyphen and ten digits, and at most 63 long. */
    private static final int LONGEST_NAME = 52;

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
        if (name.length() > LONGEST_NAME) {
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
        schedule(spec, errors);
        for (String count :
                List.of(
                        "startingDeadlineSeconds",
                        "successfulJobsHistoryLimit",
                        "failedJobsHistoryLimit")) {
            errors.negative("spec." + count, spec.path(count).asLong(0));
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

    private static void schedule(JsonNode spec, FieldErrors errors) {
        String schedule = spec.path("schedule").asString("");
        if (schedule.isEmpty()) {
            errors.required("spec.schedule");
            return;
        }
        String objection = CronScheduleValidation.objection(schedule);
        if (!objection.isEmpty()) {
            errors.invalid("spec.schedule", schedule, objection);
        }
        if (schedule.contains("TZ")) {
            errors.invalid(
                    "spec.schedule",
                    schedule,
                    "cannot use TZ or CRON_TZ in schedule, use timeZone field instead");
        }
        if (spec.has("timeZone")) {
            zone(spec.path("timeZone").asString(""), errors);
        }
    }

    private static void zone(String zone, FieldErrors errors) {
        if (zone.isEmpty()) {
            errors.invalid("spec.timeZone", zone, "timeZone must be nil or non-empty string");
        } else if (zone.equalsIgnoreCase("local")) {
            errors.invalid(
                    "spec.timeZone",
                    zone,
                    "timeZone must be an explicit time zone as defined in"
                            + " https://www.iana.org/time-zones");
        } else if (!known(zone)) {
            errors.invalid("spec.timeZone", zone, "unknown time zone " + zone);
        }
    }

    private static boolean known(String zone) {
        try {
            return ZoneId.getAvailableZoneIds().contains(ZoneId.of(zone).getId());
        } catch (DateTimeException e) {
            return false;
        }
    }
}
