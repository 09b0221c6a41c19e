package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.builtin.pod.PodDefaults;

import tools.jackson.databind.node.ObjectNode;

/** Defaults of the spec of a Job that depend on other fields. */
final class JobDefaults {

    private static final int USUAL_RETRIES = 6;

    private JobDefaults() {}

    /** What holds for Jobs, but not for the templates of CronJobs. Changes {@code spec}. */
    static void applyToJob(ObjectNode spec) {
        if (!spec.has("completions") && !spec.has("parallelism")) {
            spec.put("completions", 1);
        }
        if (!spec.has("parallelism")) {
            spec.put("parallelism", 1);
        }
        if (!spec.has("backoffLimit")) {
            boolean counted = spec.has("backoffLimitPerIndex");
            spec.put("backoffLimit", counted ? Integer.MAX_VALUE : USUAL_RETRIES);
        }
        if (!spec.has("podReplacementPolicy")) {
            boolean judged = spec.has("podFailurePolicy");
            spec.put("podReplacementPolicy", judged ? "Failed" : "TerminatingOrFailed");
        }
        putMissing(spec, "suspend");
        putMissing(spec, "manualSelector");
        if (!spec.has("completionMode")) {
            spec.put("completionMode", "NonIndexed");
        }
        applyToTemplate(spec);
    }

    private static void putMissing(ObjectNode spec, String flag) {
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
