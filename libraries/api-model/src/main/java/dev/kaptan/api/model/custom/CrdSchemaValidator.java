package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.CrdSpec.VersionField;
import dev.kaptan.api.model.custom.value.ErrorValueFormatter;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.rule.ValidationRuleCompiler;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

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

    /**
     * @param compile whether to compile the CEL rules
     */
    void validate(CrdSpec spec, @Nullable CrdSpec old, boolean compile) {
        boolean status =
                spec.versions().stream()
                        .anyMatch(each -> Json.at(each, "subresources", "status").isObject());
        for (VersionField versionField : spec.schemas()) {
            Field schema = versionField.value().get("openAPIV3Schema");
            ObjectNode stored =
                    old == null ? null : schema(old, versionField.version().path("name"));
            if (schema.isObject()
                    && !(stored != null && SemanticEquality.isEqual(schema.value(), stored))) {
                Field own = schema.detached();
                validate(own, status, stored, compile);
                schema.addAll(own.causes());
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

    private void validate(
            Field schema, boolean status, @Nullable ObjectNode stored, boolean compile) {
        if (status) {
            validateRoot(schema);
        }
        schema.get("nullable")
                .forbiddenIf(schema.get("nullable").flag(), "nullable cannot be true at the root");
        String unsupported = UnsupportedSchemaKeywords.findError(schema.object());
        if (unsupported == null) {
            List<Cause> structural = StructuralSchemaValidation.validate(schema);
            schema.addAll(structural);
            if (structural.isEmpty()) {
                SchemaDefaultValidation.validate(schema, compile ? rules : null);
            }
        }
        SchemaKeywordValidation.validate(schema);
        schema.addAll(rules.validateDeclarations(schema.object(), schema.path()));
        if (!schema.hasErrors() && unsupported != null) {
            schema.invalid("", unsupported);
        }
        if (compile && !schema.hasErrors()) {
            schema.addAll(rules.validateExpressions(schema.object(), schema.path(), stored));
        }
    }

    private static void validateRoot(Field schema) {
        Field type = schema.get("type");
        type.invalidIf(
                !type.isEmpty() && !type.is("object"),
                "only \"object\" is allowed as the type at the root of the schema if the status"
                        + " subresource is enabled");
        if (schema.keys().stream()
                .anyMatch(name ->
                        !allowedAtRoot(name)
                                && UnsupportedSchemaKeywords.isPresent(schema.value(), name))) {
            schema.invalidValue(
                    ErrorValueFormatter.json(schema.value()),
                    "only [%s] fields are allowed at the root of the schema if the status subresource is enabled"
                            .formatted(String.join(" ", ALLOWED_AT_ROOT)));
        }
    }

    private static boolean allowedAtRoot(String name) {
        String capital = name.substring(0, 1).toUpperCase(java.util.Locale.ROOT);
        return ALLOWED_AT_ROOT.contains(EXTENSIONS.getOrDefault(name, capital + name.substring(1)));
    }
}
