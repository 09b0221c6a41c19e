package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for DaemonSets, based on upstream's registry/apps/daemonset. */
public final class DaemonSetStrategy extends WorkloadStrategy {

    private static final String ROLLING = "spec.updateStrategy.rollingUpdate";
    private static final String TEMPLATE_GENERATION = "deprecated.daemonset.template.generation";

    @Override
    public void applyDefaults(ObjectNode set) {
        super.applyDefaults(set);
        // Upstream adds the annotation when it decodes the object, so the writer owns it.
        setTemplateGeneration(set, templateGeneration(set));
    }

    private static long templateGeneration(ObjectNode set) {
        return Json.at(set, "metadata", "annotations", TEMPLATE_GENERATION).asLong(0);
    }

    private static void setTemplateGeneration(ObjectNode set, long generation) {
        Json.ensureObject(set, "metadata", "annotations")
                .put(TEMPLATE_GENERATION, Long.toString(generation));
    }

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

        setTemplateGeneration(set, Math.max(1, templateGeneration(set)));
    }

    @Override
    public void prepareForUpdate(ObjectNode set, ObjectNode old) {
        super.prepareForUpdate(set, old);
        boolean same =
                SemanticEquality.isEqual(
                        Json.at(set, "spec", "template"), Json.at(old, "spec", "template"));
        setTemplateGeneration(set, Math.max(1, templateGeneration(old)) + (same ? 0 : 1));
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode set, ObjectNode old) {
        super.prepareForStatusUpdate(set, old);
        setTemplateGeneration(set, Math.max(1, templateGeneration(old)));
    }

    @Override
    void validateKindFields(ObjectNode set, FieldErrors errors) {
        JsonNode spec = set.path("spec");
        new Field(spec.path("updateStrategy").path("type"), "spec.updateStrategy", errors)
                .requireOneOf("OnDelete", "RollingUpdate");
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

    /** The Pods of a DaemonSet have generated names, whatever its own. */
    @Override
    List<String> nameWarnings(ObjectNode set) {
        return List.of();
    }
}
