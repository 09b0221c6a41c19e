package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.builtin.pod.PodWarnings;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.helpers.cron.CronSchedule;
import dev.kaptan.helpers.time.GoTimeZones;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The strategy for CronJobs, based on upstream's registry/batch/cronjob. */
public final class CronJobStrategy extends SpecStatusStrategy {

    /**
     * Leaves space for the hyphen and ten digits that are appended to form a 63-character Job name.
     */
    private static final int MAX_NAME_LENGTH = 52;

    @Override
    public void applyDefaults(ObjectNode cronJob) {
        if (Json.at(cronJob, "spec", "jobTemplate", "spec") instanceof ObjectNode spec) {
            JobDefaults.applyToTemplate(spec);
        }
    }

    @Override
    public void validateCreate(Field cronJob) {
        Field name = cronJob.get("metadata", "name");
        name.invalidIf(
                name.text().length() > MAX_NAME_LENGTH, "must be no more than 52 characters");
        validate(cronJob.get("spec"));
    }

    @Override
    public void validateUpdate(Field cronJob, Field old) {
        validate(cronJob.get("spec"));
    }

    private static void validate(Field spec) {
        validateSchedule(spec);
        Stream.of("startingDeadlineSeconds", "successfulJobsHistoryLimit", "failedJobsHistoryLimit")
                .forEach(count -> spec.get(count).requireNonNegative());
        Field job = spec.get("jobTemplate", "spec");
        job.get("selector").invalidIf(job.has("selector"), "`selector` will be auto-generated");
        if (job.get("manualSelector").flag()) {
            job.get("manualSelector").notSupported(true, List.of("nil", "false"));
        }
        JobSpecValidation.validate(job);
    }

    private static void validateSchedule(Field spec) {
        Field schedule = spec.get("schedule");
        if (schedule.isEmpty()) {
            schedule.required("");
            return;
        }
        try {
            CronSchedule.parse(schedule.text(), ZoneOffset.UTC);
        } catch (IllegalArgumentException e) {
            schedule.invalid(String.valueOf(e.getMessage()));
        }
        schedule.invalidIf(
                schedule.text().contains("TZ"),
                "cannot use TZ or CRON_TZ in schedule, use timeZone field instead");
        if (spec.has("timeZone")) {
            validateTimeZone(spec.get("timeZone"));
        }
    }

    private static void validateTimeZone(Field zone) {
        if (zone.isEmpty()) {
            zone.invalid("timeZone must be nil or non-empty string");
        } else if (zone.text().equalsIgnoreCase("local")) {
            zone.invalid(
                    "timeZone must be an explicit time zone as defined in"
                            + " https://www.iana.org/time-zones");
        } else if (!GoTimeZones.isKnown(zone.text())) {
            zone.invalid("unknown time zone " + zone.text());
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
