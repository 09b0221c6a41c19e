package dev.kaptan.api.model.builtin.volume;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashMap;
import java.util.List;

/**
 * The strategy for CSINodes. A driver can be added and removed, but its entry cannot be changed.
 */
public record CsiNodeStrategy(KubernetesRelease release) implements KindStrategy {
    private static final int MAX_NODE_ID_LENGTH = 256;

    @Override
    public boolean allowsUnconditionalUpdate() {
        return false;
    }

    @Override
    public void validateCreate(Field node) {
        Field drivers = node.get("spec", "drivers");
        drivers.requireUnique(driver -> driver.get("name"));
        for (Field driver : drivers.items()) {
            driver.get("nodeID").limitLength(MAX_NODE_ID_LENGTH);
            driver.get("allocatable", "count").requireNonNegative();
            driver.get("topologyKeys").requireUnique(key -> key.reportedAt(driver));
            driver.get("topologyKeys")
                    .items()
                    .forEach(key ->
                            key.reportedAt(driver).checkRequired(NameValidation::qualifiedName));
        }
    }

    @Override
    public void validateUpdate(Field node, Field old) {
        Field drivers = node.get("spec", "drivers");
        validateCreate(node);
        var before = new HashMap<String, JsonNode>();
        Json.objectsAt(old.value(), "spec", "drivers")
                .forEach(driver -> before.put(Json.text(driver, "name"), immutableFields(driver)));
        for (ObjectNode driver : Json.objectsAt(node.value(), "spec", "drivers")) {
            JsonNode fields = immutableFields(driver);
            drivers.invalidIf(
                    !fields.equals(before.getOrDefault(Json.text(driver, "name"), fields)),
                    "field is immutable");
        }
    }

    private JsonNode immutableFields(ObjectNode driver) {
        return release.enables(FeatureGate.MUTABLE_CSI_NODE_ALLOCATABLE_COUNT)
                ? driver.deepCopy().without("allocatable")
                : driver;
    }

    /** The status has only fields that are disabled, so a write to it changes nothing. */
    @Override
    public void prepareForStatusUpdate(ObjectNode node, ObjectNode old) {
        KindStrategySupport.restoreField(node, old, "spec");
        KindStrategySupport.restoreMetadata(node, old);
    }

    @Override
    public List<String> resetFields(String subresource) {
        return subresource.isEmpty() ? List.of() : List.of("metadata", "spec");
    }
}
