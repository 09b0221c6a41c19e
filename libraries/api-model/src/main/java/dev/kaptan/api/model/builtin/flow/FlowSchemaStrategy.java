package dev.kaptan.api.model.builtin.flow;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for FlowSchemas, based on upstream's registry/flowcontrol/flowschema. */
public final class FlowSchemaStrategy extends SpecStatusStrategy {

    private static final long MAX_PRECEDENCE = 10_000;

    @Override
    public List<Cause> validateCreate(ObjectNode schema) {
        var errors = new FieldErrors();
        JsonNode spec = schema.path("spec");
        validatePrecedence(
                spec.path("matchingPrecedence").asLong(MAX_PRECEDENCE),
                Json.text(schema, "metadata", "name"),
                errors);
        if (Json.text(spec, "priorityLevelConfiguration", "name").isEmpty()) {
            errors.required(
                    "spec.priorityLevelConfiguration.name", "must reference a priority level");
        }
        List<ObjectNode> rules = Json.objectsAt(spec, "rules");
        for (int i = 0; i < rules.size(); i++) {
            FlowSchemaRuleValidation.validate(rules.get(i), "spec.rules[" + i + "]", errors);
        }
        return errors.causes();
    }

    private static void validatePrecedence(long precedence, String schema, FieldErrors errors) {
        String path = "spec.matchingPrecedence";
        if (precedence <= 0) {
            errors.invalid(path, precedence, "must be a positive value");
        } else if (precedence > MAX_PRECEDENCE) {
            errors.invalid(path, precedence, "must not be greater than " + MAX_PRECEDENCE);
        } else if (precedence == 1 && !schema.equals("exempt")) {
            errors.invalid(
                    path,
                    precedence,
                    "only the schema named 'exempt' may have matchingPrecedence 1");
        }
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode schema, ObjectNode old) {
        return validateCreate(schema);
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode object, ObjectNode old) {
        super.prepareForStatusUpdate(object, old);
        KindStrategySupport.restoreMetadata(object, old);
    }

    @Override
    public List<String> resetFields(String subresource) {
        return subresource.isEmpty() ? List.of() : List.of("metadata", "spec");
    }

    @Override
    public List<Cause> validateStatusUpdate(ObjectNode object, ObjectNode old) {
        return FlowConditionValidation.validate(object);
    }
}
