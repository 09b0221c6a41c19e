package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.selector.LabelSelector;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The strategy for ReplicationControllers, whose selector is a plain map that defaults to the
 * template's labels.
 */
public final class ReplicationControllerStrategy extends WorkloadStrategy {

    @Override
    void applyKindDefaults(ObjectNode spec) {
        JsonNode labels = Json.at(spec, "template", "metadata", "labels");
        if (spec.path("selector").isEmpty() && !labels.isEmpty()) {
            spec.set("selector", labels.deepCopy());
        }
    }

    @Override
    public void applyDefaults(ObjectNode object) {
        super.applyDefaults(object);
        JsonNode labels = Json.at(object, "spec", "template", "metadata", "labels");
        if (Json.at(object, "metadata", "labels").isEmpty() && !labels.isEmpty()) {
            Json.ensureObject(object, "metadata").set("labels", labels.deepCopy());
        }
    }

    @Override
    public PropagationPolicy defaultPropagation() {
        return PropagationPolicy.ORPHAN;
    }

    @Override
    void validateSelector(Field spec) {
        Field selector = spec.get("selector");
        selector.require();
        Field labels = spec.get("template", "metadata", "labels");
        labels.invalidIf(
                !selector.isEmpty()
                        && !LabelSelector.ofLabels(selector.value()).matches(labels.value()),
                "`selector` does not match template `labels`");
    }

    @Override
    boolean isSelectorImmutable() {
        return false;
    }

    @Override
    String kind() {
        return "ReplicationController";
    }
}
