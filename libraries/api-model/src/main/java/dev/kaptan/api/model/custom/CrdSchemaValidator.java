package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.CrdSpec.VersionField;
import dev.kaptan.api.model.custom.value.ErrorValueFormatter;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.rule.ValidationRuleCompiler;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;

/** Validates the OpenAPI schemas of a CRD. */
final class CrdSchemaValidator {

    /**
     * The keywords allowed at the schema root if the status subresource is enabled. They are
     * spelled as Go field names, because upstream's error message lists them that way.
     */
    private static final List<String> ALLOWED_AT_ROOT =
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

    void validate(CrdSpec spec, @Nullable CrdSpec old, FieldErrors fieldErrors) {
        boolean status =
                spec.versions().stream()
                        .anyMatch(each -> Json.at(each, "subresources", "status").isObject());
        for (VersionField versionField : spec.schemas()) {
            ObjectNode schema = Json.objectAt(versionField.value(), "openAPIV3Schema");
            ObjectNode stored =
                    old == null ? null : schema(old, versionField.version().path("name"));
            if (schema != null && !(stored != null && SemanticEquality.isEqual(schema, stored))) {
                String path = versionField.path() + ".openAPIV3Schema";
                fieldErrors.addAll(validate(schema, path, status, stored));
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

    private List<Cause> validate(
            ObjectNode schema, String path, boolean status, @Nullable ObjectNode stored) {
        var fieldErrors = new FieldErrors();
        if (status) {
            validateRoot(schema, path, fieldErrors);
        }
        if (schema.path("nullable").asBoolean(false)) {
            fieldErrors.forbidden(path + ".nullable", "nullable cannot be true at the root");
        }
        String unsupported = UnsupportedSchemaKeywords.findError(schema);
        if (unsupported == null) {
            List<Cause> structural = StructuralSchemaValidation.validate(schema, path);
            fieldErrors.addAll(structural);
            if (structural.isEmpty()) {
                fieldErrors.addAll(SchemaDefaultValidation.validate(schema, path, rules));
            }
        }
        fieldErrors.addAll(SchemaKeywordValidation.validate(schema, path));
        fieldErrors.addAll(rules.validateDeclarations(schema, path));
        if (fieldErrors.isEmpty() && unsupported != null) {
            fieldErrors.invalid(path, "", unsupported);
        }
        if (fieldErrors.isEmpty()) {
            fieldErrors.addAll(rules.validateExpressions(schema, path, stored));
        }
        return fieldErrors.causes();
    }

    private static void validateRoot(ObjectNode schema, String path, FieldErrors fieldErrors) {
        String type = schema.path("type").asString("");
        if (!type.isEmpty() && !type.equals("object")) {
            fieldErrors.invalid(
                    path + ".type",
                    type,
                    "only \"object\" is allowed as the type at the root of the schema if the status"
                            + " subresource is enabled");
        }
        if (schema.propertyNames().stream()
                .anyMatch(name ->
                        !allowedAtRoot(name) && UnsupportedSchemaKeywords.isUsed(schema, name))) {
            fieldErrors.invalidValue(
                    path,
                    ErrorValueFormatter.json(schema),
                    "only [%s] fields are allowed at the root of the schema if the status subresource is enabled"
                            .formatted(String.join(" ", ALLOWED_AT_ROOT)));
        }
    }

    private static boolean allowedAtRoot(String name) {
        String capital = name.substring(0, 1).toUpperCase(java.util.Locale.ROOT);
        return ALLOWED_AT_ROOT.contains(EXTENSIONS.getOrDefault(name, capital + name.substring(1)));
    }
}
