package dev.kaptan.api.model.table;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Computes the Table cells of Jobs and CronJobs. */
final class JobCells {

    /** The terminal Job conditions, which take precedence in the STATUS column. */
    private static final List<String> FINISHED = List.of("Complete", "Failed");

    private static final List<String> UNFINISHED =
            List.of("Suspended", "FailureTarget", "SuccessCriteriaMet");

    static final Map<String, CellFunction> ALL =
            Map.of(
                    "jobStatus",
                    CellFunction.text(JobCells::status),
                    "jobCompletions",
                    CellFunction.text(JobCells::completions),
                    "jobDuration",
                    (job, now) -> JsonNodeFactory.instance.stringNode(duration(job, now)),
                    "cronJobSuspend",
                    CellFunction.text(JobCells::suspend),
                    "cronJobActive",
                    CellFunction.number(cronJob -> Json.at(cronJob, "status", "active").size()),
                    "cronJobLastSchedule",
                    (cronJob, now) ->
                            JsonNodeFactory.instance.stringNode(lastSchedule(cronJob, now)));

    private JobCells() {}

    private static String status(ObjectNode job) {
        for (String condition : FINISHED) {
            if (PodCells.conditionIsTrue(job, condition)) {
                return condition;
            }
        }
        if (!Json.text(job, "metadata", "deletionTimestamp").isEmpty()) {
            return "Terminating";
        }
        return UNFINISHED.stream()
                .filter(each -> PodCells.conditionIsTrue(job, each))
                .findFirst()
                .orElse("Running");
    }

    private static String completions(ObjectNode job) {
        long succeeded = Json.at(job, "status", "succeeded").asLong(0);
        JsonNode desired = Json.at(job, "spec", "completions");
        if (desired.isNumber()) {
            return succeeded + "/" + desired.asLong();
        }
        long parallel = Json.at(job, "spec", "parallelism").asLong(0);
        return succeeded + (parallel > 1 ? "/1 of " + parallel : "/1");
    }

    private static String duration(ObjectNode job, Instant now) {
        Instant start = HumanDuration.instant(Json.text(job, "status", "startTime"));
        Instant end = HumanDuration.instant(Json.text(job, "status", "completionTime"));
        return start == null
                ? ""
                : HumanDuration.format(Duration.between(start, end == null ? now : end));
    }

    private static String suspend(ObjectNode cronJob) {
        JsonNode suspend = Json.at(cronJob, "spec", "suspend");
        if (suspend.isMissingNode()) {
            return "<unset>";
        }
        return suspend.asBoolean(false) ? "True" : "False";
    }

    private static String lastSchedule(ObjectNode cronJob, Instant now) {
        String last = Json.text(cronJob, "status", "lastScheduleTime");
        return last.isEmpty() ? CellFunction.NONE : HumanDuration.since(last, now);
    }
}
