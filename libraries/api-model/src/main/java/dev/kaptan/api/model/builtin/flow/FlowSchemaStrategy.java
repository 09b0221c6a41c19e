package dev.kaptan.api.model.builtin.flow;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for FlowSchemas, based on upstream's registry/flowcontrol/flowschema. */
public final class FlowSchemaStrategy extends SpecStatusStrategy {

    private static final long MAX_PRECEDENCE = 10_000;
    private static final List<String> METHODS = List.of("ByNamespace", "ByUser");

    @Override
    public void validateCreate(Field schema) {
        Field spec = schema.get("spec");
        Field precedence = spec.get("matchingPrecedence").or(MAX_PRECEDENCE);
        precedence.invalidIf(precedence.number() <= 0, "must be a positive value");
        precedence.invalidIf(
                precedence.number() > MAX_PRECEDENCE, "must not be greater than " + MAX_PRECEDENCE);
        precedence.invalidIf(
                precedence.number() == 1 && !schema.get("metadata", "name").is("exempt"),
                "only the schema named 'exempt' may have matchingPrecedence 1");
        spec.get("priorityLevelConfiguration", "name").require("must reference a priority level");
        Field method = spec.get("distinguisherMethod");
        Field type = method.get("type");
        if (method.isSet() && !METHODS.contains(type.text())) {
            type.notSupported(Json.object().put("Type", type.text()), METHODS);
        }
        spec.get("rules").items().forEach(FlowSchemaRuleValidation::validate);
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode object, ObjectNode old) {
        super.prepareForStatusUpdate(object, old);
        KindStrategySupport.restoreMetadata(object, old);
        KindStrategySupport.restoreMetadataField(object, old, "generateName");
    }

    @Override
    public List<String> resetFields(String subresource) {
        return subresource.isEmpty() ? List.of() : List.of("metadata", "spec");
    }

    @Override
    public void validateStatusUpdate(Field object, Field old) {
        FlowConditionValidation.validate(object);
    }
}
