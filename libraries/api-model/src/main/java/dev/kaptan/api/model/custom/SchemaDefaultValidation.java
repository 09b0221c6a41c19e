package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.EmbeddedResourceValidation;
import dev.kaptan.api.model.custom.value.ErrorValueFormatter;
import dev.kaptan.api.model.custom.value.ListUniquenessValidation;
import dev.kaptan.api.model.custom.value.SchemaValueValidator;
import dev.kaptan.api.model.custom.value.StructuralPruning;
import dev.kaptan.api.model.custom.value.StructuralSchema;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.rule.ValidationRuleCompiler;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;

/**
 * Validates that each default in a CRD schema satisfies its own schema and has no fields that would
 * be pruned.
 */
final class SchemaDefaultValidation {

    private final FieldErrors fieldErrors = new FieldErrors();
    private final ValidationRuleCompiler rules;

    private SchemaDefaultValidation(ValidationRuleCompiler rules) {
        this.rules = rules;
    }

    static List<Cause> validate(JsonNode schema, String path, ValidationRuleCompiler rules) {
        var defaults = new SchemaDefaultValidation(rules);
        defaults.validateSchema(schema, path);
        return defaults.fieldErrors.causes();
    }

    private void validateSchema(JsonNode schema, String path) {
        if (schema.hasNonNull("default")) {
            validateDefault(schema, schema.get("default"), path + ".default");
        }
        if (schema.path("items").isObject()) {
            validateSchema(schema.get("items"), path + ".items");
        }
        for (Map.Entry<String, JsonNode> entry : schema.path("properties").properties()) {
            validateSchema(entry.getValue(), path + ".properties[" + entry.getKey() + "]");
        }
    }

    private void validateDefault(JsonNode json, JsonNode value, String field) {
        StructuralSchema schema = StructuralSchema.of(json);
        int before = fieldErrors.size();
        if (!StructuralPruning.pruneUnknown(schema, value.deepCopy()).isEmpty()) {
            fieldErrors.invalidValue(
                    field, ErrorValueFormatter.format(value), "must not have unknown fields");
        }
        fieldErrors.addAll(EmbeddedResourceValidation.validate(schema, value, field));
        fieldErrors.addAll(ListUniquenessValidation.validate(schema, value, field));
        fieldErrors.addAll(SchemaValueValidator.validate(schema, value, null, field));
        if (fieldErrors.size() == before
                && !json.findValues("x-kubernetes-validations").isEmpty()) {
            validateCelRules(json, value, field);
        }
    }

    /**
     * Evaluates the CEL rules on a default, wrapping it in an object because the evaluator needs
     * one.
     */
    private void validateCelRules(JsonNode schema, JsonNode value, String field) {
        ObjectNode whole = Json.object().put("type", "object");
        whole.putObject("properties").set("value", schema);
        ObjectNode object = Json.object();
        object.set("value", value);
        for (Cause cause : rules.compile(whole).check(object, null).causes()) {
            String place = cause.field().replaceFirst("^value", "");
            fieldErrors.addAll(List.of(new Cause(cause.reason(), cause.message(), field + place)));
        }
    }
}
