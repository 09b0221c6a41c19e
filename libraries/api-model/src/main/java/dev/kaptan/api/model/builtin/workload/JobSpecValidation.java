package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.builtin.pod.PodTemplateValidation;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.DomainNameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** What upstream asks of the spec of a Job, wherever it stands. */
final class JobSpecValidation {

    private static final long MOST_INDEXED_AT_ONCE = 100_000;
    private static final List<String> POLICIES = List.of("Never", "OnFailure");
    private static final int LONGEST_CONTROLLER = 63;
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
        COUNTS.forEach(count -> errors.negative(path + "." + count, spec.path(count).asLong(0)));
        if (spec.path("completionMode").asString("").equals("Indexed")) {
            indexed(spec, path, errors);
        } else if (spec.has("backoffLimitPerIndex")) {
            errors.invalid(
                    path + ".backoffLimitPerIndex",
                    spec.path("backoffLimitPerIndex").asLong(0),
                    "requires indexed completion mode");
        }
        failedIndexes(spec, path, errors);
        replacement(spec, path + ".podReplacementPolicy", errors);
        PodFailurePolicyValidation.validate(spec, path, errors);
        JobSuccessPolicyValidation.validate(spec, path, errors);
        managedBy(spec.path("managedBy"), path + ".managedBy", errors);
        PodTemplateValidation.validate(spec.path("template"), path + ".template", errors);
        restartPolicy(spec, path + ".template.spec.restartPolicy", errors);
    }

    /** Pods that still end may yet be judged by a failure policy (KEP-3939). */
    private static void replacement(JsonNode spec, String path, FieldErrors errors) {
        String policy = spec.path("podReplacementPolicy").asString("Failed");
        if (spec.has("podFailurePolicy") && !policy.equals("Failed")) {
            errors.notSupported(path, policy, List.of("Failed"));
        }
    }

    private static void indexed(JsonNode spec, String path, FieldErrors errors) {
        if (!spec.has("completions")) {
            errors.required(path + ".completions", "when completion mode is Indexed");
        }
        long parallelism = spec.path("parallelism").asLong(0);
        if (parallelism > MOST_INDEXED_AT_ONCE) {
            errors.invalid(
                    path + ".parallelism",
                    parallelism,
                    "must be less than or equal to 100000 when completion mode is Indexed");
        }
    }

    private static void failedIndexes(JsonNode spec, String path, FieldErrors errors) {
        if (!spec.has("maxFailedIndexes")) {
            return;
        }
        long most = spec.path("maxFailedIndexes").asLong(0);
        String place = path + ".maxFailedIndexes";
        if (!spec.path("completionMode").asString("NonIndexed").equals("Indexed")) {
            errors.invalid(place, most, "requires indexed completion mode");
            return;
        }
        if (!spec.has("backoffLimitPerIndex")) {
            errors.required(path + ".backoffLimitPerIndex", "when maxFailedIndexes is specified");
        }
        if (spec.has("completions") && most > spec.path("completions").asLong(0)) {
            errors.invalid(place, most, "must be less than or equal to completions");
        }
        if (most > MOST_INDEXED_AT_ONCE) {
            errors.invalid(place, most, "must be less than or equal to " + MOST_INDEXED_AT_ONCE);
        }
    }

    /** Another controller's name (KEP-4368). */
    private static void managedBy(JsonNode controller, String path, FieldErrors errors) {
        String name = controller.asString("");
        if (controller.isMissingNode()) {
            return;
        }
        errors.name(path, name, DomainNameValidation::prefixedPath);
        if (name.length() > LONGEST_CONTROLLER) {
            errors.tooLong(path, LONGEST_CONTROLLER);
        }
    }

    private static void restartPolicy(JsonNode spec, String path, FieldErrors errors) {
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
}
