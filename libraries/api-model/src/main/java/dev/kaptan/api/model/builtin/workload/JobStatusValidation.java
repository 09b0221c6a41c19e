package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.kind.ObjectValidation;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Validates a Job's status as upstream does, so that other controllers can manage Jobs (KEP-4368).
 */
final class JobStatusValidation {
    private static final String COMPLETE = "Complete";
    private static final String FAILED = "Failed";
    private static final String FAILURE_TARGET = "FailureTarget";
    private static final String CRITERIA_MET = "SuccessCriteriaMet";

    private final Field spec;
    private final Field status;
    private final Set<String> conditions = new HashSet<>();

    private JobStatusValidation(Field job) {
        spec = job.get("spec");
        status = job.get("status");
        status.get("conditions").items().stream()
                .filter(each -> each.get("status").is("True"))
                .forEach(each -> conditions.add(each.get("type").text()));
    }

    /** Tolerates the inconsistencies that the stored status already has. */
    static void validate(Field job, Field old) {
        var rules = new JobStatusValidation(job.detached());
        var before = new JobStatusValidation(old.detached());
        rules.validateTransition(before);
        List<Cause> causes = rules.validateState();
        if (!causes.isEmpty()) {
            job.addAll(ObjectValidation.without(causes, before.validateState()));
        }
    }

    private void validateTransition(JobStatusValidation old) {
        Stream.of(FAILED, COMPLETE, FAILURE_TARGET, CRITERIA_MET)
                .filter(type -> old.conditions.contains(type) && !conditions.contains(type))
                .forEach(type ->
                        rejectConditions(
                                "cannot disable the terminal %s=True condition".formatted(type)));
        boolean isElastic =
                spec.get("completionMode").is("Indexed")
                        && !spec.get("completions").differsFrom(spec.get("parallelism"));
        for (String name : isElastic ? List.of("failed") : List.of("failed", "succeeded")) {
            status.get(name)
                    .or(0)
                    .invalidIf(
                            status.get(name).number() < old.status.get(name).number(),
                            "cannot decrease the %s counter".formatted(name));
        }
        if (status.get("completionTime").isSet() && old.status.get("completionTime").isSet()) {
            status.get("completionTime").requireUnchanged(old.status.get("completionTime"));
        }
        Field started = old.status.get("startTime");
        boolean isResuming =
                old.conditions.contains("Suspended") && !conditions.contains("Suspended");
        if (started.isSet()
                && status.get("startTime").differsFrom(started)
                && !spec.get("suspend").flag()
                && !isResuming) {
            status.get("startTime").invalid("field is immutable for unsuspended job once set");
        }
    }

    private List<Cause> validateState() {
        Stream.of("active", "succeeded", "failed", "ready", "terminating")
                .map(status::get)
                .forEach(Field::requireNonNegative);
        status.get("ready")
                .invalidIf(
                        status.get("ready").number() > status.get("active").number(),
                        "cannot set more ready pods than active");
        validateUncountedPods();
        validateConditions();
        validateCompletionTime();
        validateIndexes();
        if (conditions.contains(COMPLETE) || conditions.contains(FAILED)) {
            validateFinished();
        }
        return status.causes();
    }

    private void validateUncountedPods() {
        var seen = new HashSet<String>();
        for (String list : List.of("succeeded", "failed")) {
            for (Field uid : status.get("uncountedTerminatedPods", list).items()) {
                uid.invalidIf(uid.isEmpty(), "must not be empty");
                if (!seen.add(uid.text())) {
                    uid.duplicate();
                }
            }
        }
    }

    private void validateConditions() {
        for (String success : List.of(COMPLETE, CRITERIA_MET)) {
            Stream.of(FAILED, FAILURE_TARGET)
                    .filter(failure -> conditions.containsAll(List.of(success, failure)))
                    .forEach(failure ->
                            rejectConditions(
                                    "cannot set %s=True and %s=true conditions"
                                            .formatted(success, failure)));
        }
        requireInterim(FAILED, FAILURE_TARGET);
        requireInterim(COMPLETE, CRITERIA_MET);
    }

    private void requireInterim(String terminal, String interim) {
        if (conditions.contains(terminal) && !conditions.contains(interim)) {
            rejectConditions(
                    "cannot set %s=True condition without the %s=true condition"
                            .formatted(terminal, interim));
        }
    }

    private void rejectConditions(String detail) {
        status.get("conditions").invalidWithoutValue(detail);
    }

    private void validateCompletionTime() {
        Field time = status.get("completionTime");
        if (time.isSet()) {
            time.invalidIf(
                    !conditions.contains(COMPLETE),
                    "cannot set completionTime when there is no Complete=True condition");
            time.invalidIf(
                    time.text().compareTo(status.get("startTime").text()) < 0,
                    "must be equal to or after `startTime`");
        } else if (conditions.contains(COMPLETE)) {
            time.required("completionTime is required for Complete jobs");
        }
    }

    private void validateFinished() {
        Stream.of("active", "terminating")
                .forEach(name ->
                        status.get(name)
                                .invalidIf(
                                        status.get(name).number() > 0,
                                        name + ">0 is invalid for finished job"));
        status.get("uncountedTerminatedPods")
                .invalidIf(
                        !status.get("uncountedTerminatedPods").isEmpty(),
                        "must be empty for finished job");
        boolean neverRuns = spec.get("suspend").flag() && spec.get("completions").is("0");
        if (!status.get("startTime").isSet() && !neverRuns) {
            status.get("startTime").required("startTime is required for finished job");
        }
    }

    private void validateIndexes() {
        Field completed = status.get("completedIndexes");
        Field failed = status.get("failedIndexes");
        completed.invalidIf(
                completed.isSet() && !spec.get("completionMode").is("Indexed"),
                "cannot set non-empty completedIndexes when non-indexed completion mode");
        failed.invalidIf(
                failed.isSet() && !spec.get("backoffLimitPerIndex").isSet(),
                "cannot set non-null failedIndexes when backoffLimitPerIndex is null");
        parse("completedIndexes")
                .firstOverlap(parse("failedIndexes"))
                .ifPresent(index ->
                        failed.invalid(
                                "failedIndexes and completedIndexes overlap at index: " + index));
    }

    private JobIndexes parse(String name) {
        Field indexes = status.get(name);
        try {
            return JobIndexes.parse(
                    indexes.text(), spec.get("completions").value().asLong(Long.MAX_VALUE));
        } catch (IllegalArgumentException e) {
            indexes.invalid("error parsing %s: %s".formatted(name, e.getMessage()));
            return new JobIndexes(new TreeMap<>());
        }
    }
}
