package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.builtin.pod.PodDefaults;

import tools.jackson.databind.node.ObjectNode;

/** Applies the Job spec defaults that depend on other fields. */
final class JobDefaults {

    private static final int DEFAULT_BACKOFF_LIMIT = 6;

    private JobDefaults() {}

    /** Applies the defaults that Jobs get but CronJob templates do not. Modifies {@code spec}. */
    static void applyToJob(ObjectNode spec) {
        if (!spec.has("completions") && !spec.has("parallelism")) {
            spec.put("completions", 1);
        }
        if (!spec.has("parallelism")) {
            spec.put("parallelism", 1);
        }
        if (!spec.has("backoffLimit")) {
            boolean counted = spec.has("backoffLimitPerIndex");
            spec.put("backoffLimit", counted ? Integer.MAX_VALUE : DEFAULT_BACKOFF_LIMIT);
        }
        if (!spec.has("podReplacementPolicy")) {
            boolean hasFailurePolicy = spec.has("podFailurePolicy");
            spec.put("podReplacementPolicy", hasFailurePolicy ? "Failed" : "TerminatingOrFailed");
        }
        defaultToFalse(spec, "suspend");
        defaultToFalse(spec, "manualSelector");
        if (!spec.has("completionMode")) {
            spec.put("completionMode", "NonIndexed");
        }
        applyToTemplate(spec);
    }

    private static void defaultToFalse(ObjectNode spec, String flag) {
        if (!spec.has(flag)) {
            spec.put(flag, false);
        }
    }

    static void applyToTemplate(ObjectNode spec) {
        if (spec.path("template").get("spec") instanceof ObjectNode template) {
            PodDefaults.applyToTemplate(template);
        }
    }
}
