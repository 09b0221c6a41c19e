package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.CrdSpec.VersionField;
import dev.kaptan.api.model.custom.value.ErrorValueFormatter;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Validates the versions of a CRD, except for their schemas. */
final class CrdVersionValidation {

    private static final int MAX_WARNING_LENGTH = 256;

    private CrdVersionValidation() {}

    static void validate(CrdSpec spec, FieldErrors fieldErrors) {
        List<ObjectNode> versions = spec.versions();
        for (int i = 0; i < versions.size(); i++) {
            String path = "spec.versions[" + i + "]";
            validateName(versions.get(i), path + ".name", fieldErrors);
            if (!versions.get(i).path("schema").path("openAPIV3Schema").isObject()) {
                fieldErrors.required(path + ".schema.openAPIV3Schema", "");
            }
            validateDeprecation(versions.get(i), path + ".deprecationWarning", fieldErrors);
        }
        if (!versions.isEmpty()) {
            validateName(versions.get(0), "spec.version", fieldErrors);
        }
        long names = versions.stream().map(each -> each.path("name")).distinct().count();
        if (names < versions.size()) {
            fieldErrors.invalidValue(
                    "spec.versions", format(spec), "must contain unique version names");
        }
        if (versions.stream().filter(each -> flag(each, "storage")).count() != 1) {
            fieldErrors.invalidValue(
                    "spec.versions",
                    format(spec),
                    "must have exactly one version marked as storage version");
        }
        for (VersionField versionField : spec.subresources()) {
            CrdScaleValidation.validate(
                    versionField.value().path("scale"),
                    versionField.path() + ".scale",
                    fieldErrors);
        }
        for (VersionField versionField : spec.columns()) {
            PrinterColumnValidation.validate(
                    versionField.value(), versionField.path(), fieldErrors);
        }
        for (VersionField versionField : spec.selectableFields()) {
            SelectableFieldValidation.validate(versionField, fieldErrors);
        }
    }

    private static boolean flag(JsonNode version, String name) {
        return version.path(name).asBoolean(false);
    }

    private static void validateName(ObjectNode version, String path, FieldErrors fieldErrors) {
        String name = version.path("name").asString("");
        List<String> wrong = NameValidation.dns1035Label(name);
        if (!wrong.isEmpty()) {
            fieldErrors.invalid(path, name, String.join(",", wrong));
        }
    }

    private static void validateDeprecation(
            ObjectNode version, String path, FieldErrors fieldErrors) {
        JsonNode warning = version.path("deprecationWarning");
        if (!warning.isString()) {
            return;
        }
        String text = warning.asString();
        if (!flag(version, "deprecated")) {
            fieldErrors.invalid(path, text, "can only be set for deprecated versions");
            return;
        }
        if (text.length() > MAX_WARNING_LENGTH) {
            fieldErrors.invalid(path, text, "must be <= 256 characters long");
        }
        if (text.isEmpty()) {
            fieldErrors.invalid(path, text, "must not be an empty string");
        }
        for (int i = 0; i < text.length(); i++) {
            if (Character.isISOControl(text.charAt(i))) {
                fieldErrors.invalid(
                        path,
                        text,
                        "must only contain printable UTF-8 characters; non-printable character"
                                + " found at index "
                                + i);
                return;
            }
        }
    }

    /**
     * Formats the versions for an error message as upstream does, omitting fields that are equal in
     * all versions.
     */
    private static String format(CrdSpec spec) {
        return "["
                + String.join(
                        ",", spec.versions().stream().map(each -> format(spec, each)).toList())
                + "]";
    }

    private static String format(CrdSpec spec, ObjectNode version) {
        return "{\"Name\":"
                + ErrorValueFormatter.json(version.path("name"))
                + ",\"Served\":"
                + flag(version, "served")
                + ",\"Storage\":"
                + flag(version, "storage")
                + ",\"Deprecated\":"
                + flag(version, "deprecated")
                + ",\"DeprecationWarning\":"
                + ErrorValueFormatter.json(version.path("deprecationWarning"))
                + ",\"Schema\":"
                + formatPerVersionField(spec, version, "schema")
                + ",\"Subresources\":"
                + formatPerVersionField(spec, version, "subresources")
                + ",\"AdditionalPrinterColumns\":"
                + formatPerVersionField(spec, version, "additionalPrinterColumns")
                + ",\"SelectableFields\":"
                + formatPerVersionField(spec, version, "selectableFields")
                + "}";
    }

    private static String formatPerVersionField(CrdSpec spec, ObjectNode version, String field) {
        return spec.isCommon(field) ? "null" : ErrorValueFormatter.json(version.path(field));
    }
}
