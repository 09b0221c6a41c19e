package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.CrdSpec.VersionField;
import dev.kaptan.api.model.custom.value.ErrorValueFormatter;
import dev.kaptan.api.model.custom.value.SchemaFieldErrors;
import dev.kaptan.api.model.names.NameValidation;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Versions of a custom kind, beside their schemas. */
final class CrdVersionValidation {

    private static final int LONGEST_WARNING = 256;

    private CrdVersionValidation() {}

    static void check(CrdSpec spec, SchemaFieldErrors faults) {
        List<ObjectNode> versions = spec.versions();
        for (int i = 0; i < versions.size(); i++) {
            String path = "spec.versions[" + i + "]";
            name(versions.get(i), path + ".name", faults);
            if (!versions.get(i).path("schema").path("openAPIV3Schema").isObject()) {
                faults.required(path + ".schema.openAPIV3Schema", "");
            }
            deprecation(versions.get(i), path + ".deprecationWarning", faults);
        }
        if (!versions.isEmpty()) {
            name(versions.get(0), "spec.version", faults);
        }
        long names = versions.stream().map(each -> each.path("name")).distinct().count();
        if (names < versions.size()) {
            faults.invalidShown("spec.versions", shown(spec), "must contain unique version names");
        }
        if (versions.stream().filter(each -> flag(each, "storage")).count() != 1) {
            faults.invalidShown(
                    "spec.versions",
                    shown(spec),
                    "must have exactly one version marked as storage version");
        }
        for (VersionField part : spec.subresources()) {
            CrdScaleValidation.check(part.value().path("scale"), part.path() + ".scale", faults);
        }
        for (VersionField part : spec.columns()) {
            PrinterColumnValidation.check(part.value(), part.path(), faults);
        }
        for (VersionField part : spec.selectableFields()) {
            SelectableFieldValidation.check(part, faults);
        }
    }

    private static boolean flag(JsonNode version, String name) {
        return version.path(name).asBoolean(false);
    }

    private static void name(ObjectNode version, String path, SchemaFieldErrors faults) {
        String name = version.path("name").asString("");
        List<String> wrong = NameValidation.dns1035Label(name);
        if (!wrong.isEmpty()) {
            faults.invalid(path, name, String.join(",", wrong));
        }
    }

    private static void deprecation(ObjectNode version, String path, SchemaFieldErrors faults) {
        JsonNode warning = version.path("deprecationWarning");
        if (!warning.isString()) {
            return;
        }
        String text = warning.asString();
        if (!flag(version, "deprecated")) {
            faults.invalid(path, text, "can only be set for deprecated versions");
            return;
        }
        if (text.length() > LONGEST_WARNING) {
            faults.invalid(path, text, "must be <= 256 characters long");
        }
        if (text.isEmpty()) {
            faults.invalid(path, text, "must not be an empty string");
        }
        for (int i = 0; i < text.length(); i++) {
            if (Character.isISOControl(text.charAt(i))) {
                faults.invalid(
                        path,
                        text,
                        "must only contain printable UTF-8 characters; non-printable character"
                                + " found at index "
                                + i);
                return;
            }
        }
    }

    /** The versions as upstream's Go structures print, without what all of them have in common. */
    private static String shown(CrdSpec spec) {
        return "["
                + String.join(",", spec.versions().stream().map(each -> shown(spec, each)).toList())
                + "]";
    }

    private static String shown(CrdSpec spec, ObjectNode version) {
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
                + own(spec, version, "schema")
                + ",\"Subresources\":"
                + own(spec, version, "subresources")
                + ",\"AdditionalPrinterColumns\":"
                + own(spec, version, "additionalPrinterColumns")
                + ",\"SelectableFields\":"
                + own(spec, version, "selectableFields")
                + "}";
    }

    private static String own(CrdSpec spec, ObjectNode version, String field) {
        return spec.isCommon(field) ? "null" : ErrorValueFormatter.json(version.path(field));
    }
}
