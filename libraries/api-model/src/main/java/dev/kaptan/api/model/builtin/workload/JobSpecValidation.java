package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.builtin.pod.PodTemplateValidation;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.DomainNameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Validates the spec of a Job or of a CronJob's Job template as upstream does. */
final class JobSpecValidation {
    private static final long MAX_FAILURES_OF_LARGE_JOB = 10_000;

    private static final long MAX_INDEXED_PARALLELISM = 100_000;
    private static final List<String> POLICIES = List.of("Never", "OnFailure");
    private static final int MAX_MANAGED_BY_LENGTH = 63;
    private static final List<String> COUNTS =
            List.of(
                    "parallelism",
                    "completions",
                    "activeDeadlineSeconds",
                    "backoffLimit",
                    "ttlSecondsAfterFinished",
                    "backoffLimitPerIndex",
                    "maxFailedIndexes");

    private JobSpecValidation() {}

    static void validate(JsonNode spec, String path, FieldErrors errors) {
        COUNTS.forEach(
                count -> errors.requireNonNegative(path + "." + count, spec.path(count).asLong(0)));
        if (spec.path("completionMode").asString("").equals("Indexed")) {
            validateIndexed(spec, path, errors);
        } else if (spec.has("backoffLimitPerIndex")) {
            errors.invalid(
                    path + ".backoffLimitPerIndex",
                    spec.path("backoffLimitPerIndex").asLong(0),
                    "requires indexed completion mode");
        }
        validateMaxFailedIndexes(spec, path, errors);
        validateReplacementPolicy(spec, path + ".podReplacementPolicy", errors);
        PodFailurePolicyValidation.validate(spec, path, errors);
        JobSuccessPolicyValidation.validate(spec, path, errors);
        validateManagedBy(spec.path("managedBy"), path + ".managedBy", errors);
        PodTemplateValidation.validate(spec.path("template"), path + ".template", errors);
        validateRestartPolicy(spec, path + ".template.spec.restartPolicy", errors);
    }

    /**
     * Requires {@code podReplacementPolicy: Failed} if the Job has a Pod failure policy (KEP-3939).
     */
    private static void validateReplacementPolicy(JsonNode spec, String path, FieldErrors errors) {
        String policy = spec.path("podReplacementPolicy").asString("Failed");
        if (spec.has("podFailurePolicy") && !policy.equals("Failed")) {
            errors.notSupported(path, policy, List.of("Failed"));
        }
    }

    private static void validateIndexed(JsonNode spec, String path, FieldErrors errors) {
        if (!spec.has("completions")) {
            errors.required(path + ".completions", "when completion mode is Indexed");
        }
        if (spec.has("backoffLimitPerIndex")
                && spec.path("completions").asLong(0) > MAX_INDEXED_PARALLELISM) {
            validateLargeJob(new Field(spec, path, errors));
        }
        long parallelism = spec.path("parallelism").asLong(0);
        if (parallelism > MAX_INDEXED_PARALLELISM) {
            errors.invalid(
                    path + ".parallelism",
                    parallelism,
                    "must be less than or equal to 100000 when completion mode is Indexed");
        }
    }

    private static void validateMaxFailedIndexes(JsonNode spec, String path, FieldErrors errors) {
        if (!spec.has("maxFailedIndexes")) {
            return;
        }
        long max = spec.path("maxFailedIndexes").asLong(0);
        String place = path + ".maxFailedIndexes";
        if (!spec.path("completionMode").asString("NonIndexed").equals("Indexed")) {
            errors.invalid(place, max, "requires indexed completion mode");
            return;
        }
        if (!spec.has("backoffLimitPerIndex")) {
            errors.required(path + ".backoffLimitPerIndex", "when maxFailedIndexes is specified");
        }
        if (spec.has("completions") && max > spec.path("completions").asLong(0)) {
            errors.invalid(place, max, "must be less than or equal to completions");
        }
        if (max > MAX_INDEXED_PARALLELISM) {
            errors.invalid(place, max, "must be less than or equal to " + MAX_INDEXED_PARALLELISM);
        }
    }

    /** Validates {@code spec.managedBy}, which names an external Job controller (KEP-4368). */
    private static void validateManagedBy(JsonNode controller, String path, FieldErrors errors) {
        String name = controller.asString("");
        if (controller.isMissingNode()) {
            return;
        }
        errors.requireValidName(path, name, DomainNameValidation::prefixedPath);
        if (name.length() > MAX_MANAGED_BY_LENGTH) {
            errors.tooLong(path, MAX_MANAGED_BY_LENGTH);
        }
    }

    private static void validateRestartPolicy(JsonNode spec, String path, FieldErrors errors) {
        String policy = Json.text(spec, "template", "spec", "restartPolicy");
        if (policy.isEmpty() || policy.equals("Always")) {
            errors.required(path, "valid values: \"OnFailure\", \"Never\"");
        } else if (!POLICIES.contains(policy)) {
            errors.notSupported(path, policy, POLICIES);
        } else if (spec.has("podFailurePolicy") && !policy.equals("Never")) {
            errors.invalid(
                    path, policy, "only \"Never\" is supported when podFailurePolicy is specified");
        }
    }

    /** Bounds the size of the list of failed indexes (KEP-3850). */
    private static void validateLargeJob(Field spec) {
        spec.get("maxFailedIndexes").require();
        for (Field count : List.of(spec.get("parallelism"), spec.get("maxFailedIndexes"))) {
            count.invalidIf(
                    count.number() > MAX_FAILURES_OF_LARGE_JOB,
                    "must be less than or equal to %d when completions are above %d and used with backoff limit per index"
                            .formatted(MAX_FAILURES_OF_LARGE_JOB, MAX_INDEXED_PARALLELISM));
        }
    }
}
