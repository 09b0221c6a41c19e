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
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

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

    private static final String INT_OR_STRING = "x-kubernetes-int-or-string";

    private final @Nullable ValidationRuleCompiler rules;

    private SchemaDefaultValidation(@Nullable ValidationRuleCompiler rules) {
        this.rules = rules;
    }

    /**
     * @param rules null to skip the CEL rules
     */
    static void validate(Field schema, @Nullable ValidationRuleCompiler rules) {
        new SchemaDefaultValidation(rules).validateSchema(schema, true, null);
    }

    /**
     * @param inResource if the schema is within the metadata of a resource, builds that resource
     *     around a value
     */
    private void validateSchema(
            Field schema, boolean root, @Nullable UnaryOperator<JsonNode> inResource) {
        if (schema.has("default")) {
            validateDefault(schema.value(), schema.get("default"), root, inResource);
        }
        if (schema.get("items").isObject()) {
            validateSchema(
                    schema.get("items"),
                    false,
                    inResource == null ? null : item -> inResource.apply(Json.array().add(item)));
        }
        boolean resource = root || schema.get("x-kubernetes-embedded-resource").flag();
        Field properties = schema.get("properties");
        for (String name : properties.keys()) {
            validateSchema(properties.key(name), false, inResource(name, resource, inResource));
        }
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
            Field field,
            boolean root,
            @Nullable UnaryOperator<JsonNode> inResource) {
        JsonNode value = field.value();
        StructuralSchema schema =
                root ? StructuralSchema.of(json).asResource() : StructuralSchema.of(json);
        if (inResource == null
                && !StructuralPruning.pruneUnknown(schema, value.deepCopy()).isEmpty()) {
            field.invalidValue(ErrorValueFormatter.format(value), "must not have unknown fields");
        }
        int before = field.errorCount();
        if (inResource == null) {
            EmbeddedResourceValidation.validate(schema, field);
        } else {
            validateMetadata(Field.of(inResource.apply(value)), field);
        }
        if (field.errorCount() == before) {
            ListUniquenessValidation.validate(schema, field);
            // Upstream does not check the type of an int-or-string default.
            field.addAll(
                    SchemaValueValidator.validate(
                            json.has(INT_OR_STRING)
                                    ? StructuralSchema.of(
                                            ((ObjectNode) json).deepCopy().without(INT_OR_STRING))
                                    : schema,
                            value,
                            null,
                            field.path()));
        }
        if (rules != null
                && field.errorCount() == before
                && !json.findValues("x-kubernetes-validations").isEmpty()) {
            validateCelRules(json, field, rules);
        }
    }

    private static void validateMetadata(Field resource, Field field) {
        EmbeddedResourceValidation.validate(
                StructuralSchema.of(Json.object()).asResource(), resource);
        if (resource.hasErrors()) {
            Cause first = resource.causes().getFirst();
            field.invalidValue(
                    ErrorValueFormatter.format(field.value()),
                    "must result in valid metadata: " + first.field() + ": " + first.message());
        }
    }

    /**
     * Evaluates the CEL rules on a default, as a new value and as an unchanged one. Wraps it in an
     * object because the evaluator needs one.
     */
    private static void validateCelRules(
            JsonNode schema, Field field, ValidationRuleCompiler rules) {
        ObjectNode whole = Json.object().put("type", "object");
        whole.putObject("properties").set("value", schema);
        ObjectNode object = Json.object().set("value", field.value());
        CelRuleValidator validator = rules.compile(whole);
        List<Cause> causes = validator.check(object, null).causes();
        for (Cause cause : causes.isEmpty() ? validator.check(object, object).causes() : causes) {
            String place = cause.field().replaceFirst("^value", "");
            field.addAll(List.of(new Cause(cause.reason(), cause.message(), field.path() + place)));
        }
    }
}
