package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for DaemonSets, based on upstream's registry/apps/daemonset. */
public final class DaemonSetStrategy extends WorkloadStrategy {

    private static final String ROLLING = "spec.updateStrategy.rollingUpdate";

    /** The counters that are always present in the status. */
    private static final List<String> COUNTS =
            List.of(
                    "currentNumberScheduled",
                    "numberMisscheduled",
                    "desiredNumberScheduled",
                    "numberReady");

    @Override
    void applyKindDefaults(ObjectNode spec) {
        ObjectNode strategy = Json.ensureObject(spec, "updateStrategy");
        if (strategy.path("type").asString("").equals("RollingUpdate")) {
            ObjectNode rolling = Json.ensureObject(strategy, "rollingUpdate");
            if (!rolling.has("maxUnavailable")) {
                rolling.put("maxUnavailable", 1);
            }
            if (!rolling.has("maxSurge")) {
                rolling.put("maxSurge", 0);
            }
        }
    }

    @Override
    public void prepareForCreate(ObjectNode set) {
        super.prepareForCreate(set);
        ObjectNode status = Json.ensureObject(set, "status");
        COUNTS.forEach(count -> status.put(count, 0));
    }

    @Override
    void validateKindFields(ObjectNode set, FieldErrors errors) {
        JsonNode spec = set.path("spec");
        errors.requireNonNegative("spec.minReadySeconds", spec.path("minReadySeconds").asLong(0));
        errors.requireNonNegative(
                "spec.revisionHistoryLimit", spec.path("revisionHistoryLimit").asLong(0));
        if (!Json.text(spec, "updateStrategy", "type").equals("RollingUpdate")) {
            return;
        }
        JsonNode rolling = Json.at(spec, "updateStrategy", "rollingUpdate");
        IntOrPercent unavailable = IntOrPercent.of(rolling.path("maxUnavailable"));
        IntOrPercent surge = IntOrPercent.of(rolling.path("maxSurge"));
        unavailable.validate(ROLLING + ".maxUnavailable", true, errors);
        surge.validate(ROLLING + ".maxSurge", true, errors);
        if (unavailable.isZero() && surge.isZero()) {
            errors.required(ROLLING + ".maxUnavailable", "cannot be 0 when maxSurge is 0");
        } else if (!unavailable.isZero() && !surge.isZero()) {
            errors.invalidValue(
                    ROLLING + ".maxSurge",
                    surge.format(),
                    "may not be set when maxUnavailable is non-zero");
        }
    }

    @Override
    void validateStatus(ObjectNode set, FieldErrors errors) {
        COUNTS.forEach(count ->
                errors.requireNonNegative(
                        "status." + count, Json.at(set, "status", count).asLong(0)));
    }
}
