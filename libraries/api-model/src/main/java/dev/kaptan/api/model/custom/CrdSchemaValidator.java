package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.CrdSpec.VersionField;
import dev.kaptan.api.model.custom.value.ErrorValueFormatter;
import dev.kaptan.api.model.custom.value.SchemaFieldErrors;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.rule.ValidationRuleCompiler;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Which schemas a definition may have. */
final class CrdSchemaValidator {

    /**
     * What the root may say where the status has a path of its own, so that its schema can be taken
     * out; the names are those of upstream's structure, which its message lists.
     */
    private static final List<String> AT_THE_ROOT =
            List.of(
                    "Description",
                    "Type",
                    "Format",
                    "Title",
                    "Maximum",
                    "ExclusiveMaximum",
                    "Minimum",
                    "ExclusiveMinimum",
                    "MaxLength",
                    "MinLength",
                    "Pattern",
                    "MaxItems",
                    "MinItems",
                    "UniqueItems",
                    "MultipleOf",
                    "Required",
                    "Items",
                    "Properties",
                    "ExternalDocs",
                    "Example",
                    "XPreserveUnknownFields",
                    "XValidations");

    private static final Map<String, String> EXTENSIONS =
            Map.of(
                    "x-kubernetes-preserve-unknown-fields", "XPreserveUnknownFields",
                    "x-kubernetes-validations", "XValidations");

    private final ValidationRuleCompiler rules;

    CrdSchemaValidator(ValidationRuleCompiler rules) {
        this.rules = rules;
    }

    void check(CrdSpec spec, @Nullable CrdSpec old, SchemaFieldErrors faults) {
        boolean status =
                spec.versions().stream()
                        .anyMatch(each -> Json.at(each, "subresources", "status").isObject());
        for (VersionField part : spec.schemas()) {
            ObjectNode schema = Json.objectAt(part.value(), "openAPIV3Schema");
            ObjectNode stored = old == null ? null : schema(old, part.version().path("name"));
            if (schema != null && !(stored != null && SemanticEquality.of(schema, stored))) {
                String path = part.path() + ".openAPIV3Schema";
                faults.addAll(check(schema, path, status, stored));
            }
        }
    }

    private static @Nullable ObjectNode schema(CrdSpec spec, JsonNode version) {
        return spec.versions().stream()
                .filter(each -> each.path("name").equals(version))
                .findFirst()
                .map(each -> Json.objectAt(each, "schema", "openAPIV3Schema"))
                .orElse(null);
    }

    private List<Cause> check(
            ObjectNode schema, String path, boolean status, @Nullable ObjectNode stored) {
        var faults = new SchemaFieldErrors();
        if (status) {
            root(schema, path, faults);
        }
        if (schema.path("nullable").asBoolean(false)) {
            faults.forbidden(path + ".nullable", "nullable cannot be true at the root");
        }
        String unsupported = UnsupportedSchemaKeywords.in(schema);
        if (unsupported == null) {
            List<Cause> structural = StructuralSchemaValidation.check(schema, path);
            faults.addAll(structural);
            if (structural.isEmpty()) {
                faults.addAll(SchemaDefaultValidation.check(schema, path, rules));
            }
        }
        faults.addAll(SchemaKeywordValidation.check(schema, path));
        faults.addAll(rules.malformed(schema, path));
        if (faults.isEmpty() && unsupported != null) {
            faults.invalid(path, "", unsupported);
        }
        if (faults.isEmpty()) {
            faults.addAll(rules.objections(schema, path, stored));
        }
        return faults.causes();
    }

    private static void root(ObjectNode schema, String path, SchemaFieldErrors faults) {
        String type = schema.path("type").asString("");
        if (!type.isEmpty() && !type.equals("object")) {
            faults.invalid(
                    path + ".type",
                    type,
                    "only \"object\" is allowed as the type at the root of the schema if the status"
                            + " subresource is enabled");
        }
        var fields = new TreeMap<String, JsonNode>();
        schema.properties().forEach(each -> fields.put(each.getKey(), each.getValue()));
        fields.values().removeIf(CrdSchemaValidator::isZero);
        if (!fields.keySet().stream().allMatch(CrdSchemaValidator::allowedAtRoot)) {
            faults.invalidShown(
                    path,
                    ErrorValueFormatter.json(schema),
                    "only [%s] fields are allowed at the root of the schema if the status subresource is enabled"
                            .formatted(String.join(" ", AT_THE_ROOT)));
        }
    }

    private static boolean isZero(JsonNode value) {
        return value.isNull()
                || value.isBoolean() && !value.booleanValue()
                || value.isString() && value.asString().isEmpty()
                || value.isContainer() && value.isEmpty();
    }

    private static boolean allowedAtRoot(String name) {
        String capital = name.substring(0, 1).toUpperCase(java.util.Locale.ROOT);
        return AT_THE_ROOT.contains(EXTENSIONS.getOrDefault(name, capital + name.substring(1)));
    }
}
