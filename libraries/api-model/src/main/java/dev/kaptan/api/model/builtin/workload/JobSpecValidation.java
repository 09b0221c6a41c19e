package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.builtin.pod.PodTemplateValidation;
import dev.kaptan.api.model.names.DomainNameValidation;
import dev.kaptan.api.model.validation.Field;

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

    static void validate(Field spec) {
        COUNTS.forEach(count -> spec.get(count).requireNonNegative());
        if (spec.get("completionMode").is("Indexed")) {
            validateIndexed(spec);
        } else if (spec.has("backoffLimitPerIndex")) {
            spec.get("backoffLimitPerIndex").invalid("requires indexed completion mode");
        }
        validateMaxFailedIndexes(spec);
        if (spec.has("podFailurePolicy")) {
            spec.get("podReplacementPolicy").checkOneOf("Failed");
        }
        PodFailurePolicyValidation.validate(spec);
        JobSuccessPolicyValidation.validate(spec);
        if (spec.has("managedBy")) {
            spec.get("managedBy").checkRequired(DomainNameValidation::prefixedPath);
            spec.get("managedBy").limitLength(MAX_MANAGED_BY_LENGTH);
        }
        PodTemplateValidation.validate(spec.get("template"));
        validateRestartPolicy(spec);
    }

    private static void validateIndexed(Field spec) {
        spec.get("completions").require("when completion mode is Indexed");
        if (spec.has("backoffLimitPerIndex")
                && spec.get("completions").number() > MAX_INDEXED_PARALLELISM) {
            validateLargeJob(spec);
        }
        Field parallelism = spec.get("parallelism");
        parallelism.invalidIf(
                parallelism.number() > MAX_INDEXED_PARALLELISM,
                "must be less than or equal to 100000 when completion mode is Indexed");
    }

    private static void validateMaxFailedIndexes(Field spec) {
        Field max = spec.get("maxFailedIndexes");
        if (!max.isSet()) {
            return;
        }
        if (!spec.get("completionMode").is("Indexed")) {
            max.invalid("requires indexed completion mode");
            return;
        }
        spec.get("backoffLimitPerIndex").require("when maxFailedIndexes is specified");
        max.invalidIf(
                spec.has("completions") && max.number() > spec.get("completions").number(),
                "must be less than or equal to completions");
        max.invalidIf(
                max.number() > MAX_INDEXED_PARALLELISM,
                "must be less than or equal to " + MAX_INDEXED_PARALLELISM);
    }

    private static void validateRestartPolicy(Field spec) {
        Field policy = spec.get("template", "spec", "restartPolicy");
        if (policy.isEmpty() || policy.is("Always")) {
            policy.required("valid values: \"OnFailure\", \"Never\"");
        } else {
            policy.requireOneOf(POLICIES);
            policy.invalidIf(
                    policy.is("OnFailure") && spec.has("podFailurePolicy"),
                    "only \"Never\" is supported when podFailurePolicy is specified");
        }
    }

    /** Bounds the size of the list of failed indexes (KEP-3850). */
    private static void validateLargeJob(Field spec) {
        spec.get("maxFailedIndexes")
                .require("must be specified when completions is above " + MAX_INDEXED_PARALLELISM);
        for (Field count : List.of(spec.get("parallelism"), spec.get("maxFailedIndexes"))) {
            count.invalidIf(
                    count.number() > MAX_FAILURES_OF_LARGE_JOB,
                    "must be less than or equal to %d when completions are above %d and used with backoff limit per index"
                            .formatted(MAX_FAILURES_OF_LARGE_JOB, MAX_INDEXED_PARALLELISM));
        }
    }
}
