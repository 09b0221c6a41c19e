package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.EmbeddedResourceValidation;
import dev.kaptan.api.model.custom.value.ErrorValueFormatter;
import dev.kaptan.api.model.custom.value.ListUniquenessValidation;
import dev.kaptan.api.model.custom.value.SchemaValueValidator;
import dev.kaptan.api.model.custom.value.StructuralPruning;
import dev.kaptan.api.model.custom.value.StructuralSchema;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.rule.CelRuleValidator;
import dev.kaptan.api.model.rule.ValidationRuleCompiler;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.function.UnaryOperator;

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
        defaults.validateSchema(schema, path, true, null);
        return defaults.fieldErrors.causes();
    }

    /**
     * @param inResource if the schema is within the metadata of a resource, builds that resource
     *     around a value
     */
    private void validateSchema(
            JsonNode schema,
            String path,
            boolean root,
            @Nullable UnaryOperator<JsonNode> inResource) {
        if (schema.hasNonNull("default")) {
            validateDefault(schema, path + ".default", root, inResource);
        }
        if (schema.path("items").isObject()) {
            validateSchema(
                    schema.get("items"),
                    path + ".items",
                    false,
                    inResource == null ? null : item -> inResource.apply(Json.array().add(item)));
        }
        boolean resource = root || schema.path("x-kubernetes-embedded-resource").asBoolean(false);
        schema.path("properties")
                .forEachEntry((name, property) ->
                        validateSchema(
                                property,
                                path + ".properties[" + name + "]",
                                false,
                                inResource(name, resource, inResource)));
    }

    private static @Nullable UnaryOperator<JsonNode> inResource(
            String property, boolean ofResource, @Nullable UnaryOperator<JsonNode> parent) {
        if (ofResource && List.of("apiVersion", "kind", "metadata").contains(property)) {
            return value ->
                    Json.object()
                            .put("apiVersion", "validation/v1")
                            .put("kind", "Validation")
                            .set(property, value);
        }
        return parent == null ? null : value -> parent.apply(Json.object().set(property, value));
    }

    private void validateDefault(
            JsonNode json,
            String field,
            boolean root,
            @Nullable UnaryOperator<JsonNode> inResource) {
        JsonNode value = json.get("default");
        StructuralSchema schema =
                root ? StructuralSchema.of(json).asResource() : StructuralSchema.of(json);
        if (inResource == null
                && !StructuralPruning.pruneUnknown(schema, value.deepCopy()).isEmpty()) {
            fieldErrors.invalidValue(
                    field, ErrorValueFormatter.format(value), "must not have unknown fields");
        }
        int before = fieldErrors.size();
        if (inResource == null) {
            fieldErrors.addAll(EmbeddedResourceValidation.validate(schema, value, field));
        } else {
            validateMetadata(inResource.apply(value), value, field);
        }
        if (fieldErrors.size() == before) {
            fieldErrors.addAll(ListUniquenessValidation.validate(schema, value, field));
            fieldErrors.addAll(SchemaValueValidator.validate(schema, value, null, field));
        }
        if (fieldErrors.size() == before
                && !json.findValues("x-kubernetes-validations").isEmpty()) {
            validateCelRules(json, value, field);
        }
    }

    private void validateMetadata(JsonNode resource, JsonNode value, String field) {
        List<Cause> causes =
                EmbeddedResourceValidation.validate(
                        StructuralSchema.of(Json.object()).asResource(), resource, "");
        if (!causes.isEmpty()) {
            Cause first = causes.getFirst();
            fieldErrors.invalidValue(
                    field,
                    ErrorValueFormatter.format(value),
                    "must result in valid metadata: " + first.field() + ": " + first.message());
        }
    }

    /**
     * Evaluates the CEL rules on a default, as a new value and as an unchanged one. Wraps it in an
     * object because the evaluator needs one.
     */
    private void validateCelRules(JsonNode schema, JsonNode value, String field) {
        ObjectNode whole = Json.object().put("type", "object");
        whole.putObject("properties").set("value", schema);
        ObjectNode object = Json.object().set("value", value);
        CelRuleValidator validator = rules.compile(whole);
        List<Cause> causes = validator.check(object, null).causes();
        for (Cause cause : causes.isEmpty() ? validator.check(object, object).causes() : causes) {
            String place = cause.field().replaceFirst("^value", "");
            fieldErrors.addAll(List.of(new Cause(cause.reason(), cause.message(), field + place)));
        }
    }
}
