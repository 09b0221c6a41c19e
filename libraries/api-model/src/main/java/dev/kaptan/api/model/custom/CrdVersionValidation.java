package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.ErrorValueFormatter;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Validates the versions of a CRD, except for their schemas. */
final class CrdVersionValidation {

    private static final int MAX_WARNING_LENGTH = 256;

    private CrdVersionValidation() {}

    static void validate(CrdSpec spec) {
        Field versions = spec.spec().get("versions");
        for (Field version : versions.items()) {
            version.get("name").check(CrdNamesValidation::label);
            Field schema = version.get("schema", "openAPIV3Schema");
            schema.requiredIf(!schema.isObject(), "");
            validateDeprecation(version);
        }
        if (!versions.isEmpty()) {
            versions.item(0)
                    .get("name")
                    .reportedAt("spec.version")
                    .check(CrdNamesValidation::label);
        }
        if (spec.versions().stream().map(each -> each.path("name")).distinct().count()
                < versions.size()) {
            versions.invalidValue(format(spec), "must contain unique version names");
        }
        if (spec.versions().stream().filter(each -> flag(each, "storage")).count() != 1) {
            versions.invalidValue(
                    format(spec), "must have exactly one version marked as storage version");
        }
        spec.subresources().forEach(each -> CrdScaleValidation.validate(each.value().get("scale")));
        spec.columns().forEach(each -> PrinterColumnValidation.validate(each.value()));
        spec.selectableFields().forEach(SelectableFieldValidation::validate);
    }

    private static boolean flag(JsonNode version, String name) {
        return version.path(name).asBoolean(false);
    }

    private static void validateDeprecation(Field version) {
        Field warning = version.get("deprecationWarning");
        if (!warning.isSet()) {
            return;
        }
        if (!version.get("deprecated").flag()) {
            warning.invalid("can only be set for deprecated versions");
            return;
        }
        String text = warning.text();
        warning.invalidIf(text.length() > MAX_WARNING_LENGTH, "must be <= 256 characters long");
        warning.invalidIf(text.isEmpty(), "must not be an empty string");
        for (int i = 0; i < text.length(); i++) {
            if (Character.isISOControl(text.charAt(i))) {
                warning.invalid(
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
