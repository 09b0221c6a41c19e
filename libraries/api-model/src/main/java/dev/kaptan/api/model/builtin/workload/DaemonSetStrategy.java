package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IntOrPercentValidation;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for DaemonSets, based on upstream's registry/apps/daemonset. */
public final class DaemonSetStrategy extends WorkloadStrategy {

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
    void validateKindFields(Field spec) {
        Field strategy = spec.get("updateStrategy");
        var types = List.of("RollingUpdate", "OnDelete");
        if (!types.contains(strategy.get("type").text())) {
            strategy.notSupported(strategy.value(), types);
        }
        spec.get("revisionHistoryLimit").requireNonNegative();
        if (!strategy.get("type").is("RollingUpdate")) {
            return;
        }
        Field unavailable = strategy.get("rollingUpdate", "maxUnavailable");
        Field surge = strategy.get("rollingUpdate", "maxSurge");
        IntOrPercentValidation.validate(unavailable, true);
        IntOrPercentValidation.validate(surge, true);
        if (IntOrPercentValidation.isZero(unavailable)) {
            unavailable.requiredIf(
                    IntOrPercentValidation.isZero(surge), "cannot be 0 when maxSurge is 0");
        } else {
            surge.invalidIf(
                    !IntOrPercentValidation.isZero(surge),
                    "may not be set when maxUnavailable is non-zero");
        }
    }

    /** The Pods of a DaemonSet have generated names, whatever its own. */
    @Override
    List<String> nameWarnings(ObjectNode set) {
        return List.of();
    }

    @Override
    String kind() {
        return "DaemonSet";
    }
}
