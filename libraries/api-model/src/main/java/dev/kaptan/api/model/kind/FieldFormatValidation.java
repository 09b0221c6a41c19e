package dev.kaptan.api.model.kind;

import dev.kaptan.api.model.kind.FieldRuleTable.FieldRule;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.ResourceNames;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Validates fields of built-in types against the formats that upstream requires. */
final class FieldFormatValidation {

    private static final FieldRuleTable FIELDS = FieldRuleTable.read("field-formats.txt");

    private static final int MAX_DRIVER_NAME_LENGTH = 63;

    private FieldFormatValidation() {}

    /**
     * Returns the names of the fields that have a format rule, such as {@code
     * io.k8s.api.core.v1.HostAlias.ip}.
     */
    static Set<String> known() {
        return FIELDS.names();
    }

    /**
     * Validates the formats of an object's own fields.
     *
     * @param type the full name of the object's type
     */
    static void validate(String type, Field object) {
        for (FieldRule rule : FIELDS.of(type)) {
            if (object.has(rule.name())) {
                validateFormat(rule.qualifier(), object.get(rule.name()));
            }
        }
    }

    private static void validateFormat(String format, Field field) {
        switch (format) {
            case "labels" -> ObjectMetaValidation.validateLabels(field);
            case "pairs" -> field.require("must contain at least one key/value pair");
            case "non-negative" -> ResourceNames.validateAmount("storage", field);
            case "object" -> field.requireObjectIfSet();
            case "selector" -> LabelSelectorValidation.validate(field);
            case "volume-mode" -> field.requireOneOf("Block", "Filesystem");
            default -> validateString(format, field);
        }
    }

    private static void validateString(String format, Field field) {
        boolean alsoEmpty = format.endsWith("!");
        if (field.text().isEmpty() && !alsoEmpty) {
            return;
        }
        if (format.equals("driver")) {
            field.limitLength(MAX_DRIVER_NAME_LENGTH);
        }
        String name = alsoEmpty ? format.substring(0, format.length() - 1) : format;
        field.check(
                name.equals("provisioner") ? field.text().toLowerCase(Locale.ROOT) : field.text(),
                value -> formatErrors(name, value));
    }

    private static List<String> formatErrors(String format, String value) {
        return switch (format) {
            case "driver" -> NameValidation.dnsSubdomain(value.toLowerCase(Locale.ROOT));
            case "label" -> NameValidation.dnsLabel(value);
            case "label-key" -> NameValidation.qualifiedName(value);
            case "label-value" -> NameValidation.labelValue(value);
            case "path-segment" -> NameValidation.pathSegment(value);
            case "provisioner" -> NameValidation.qualifiedName(value);
            case "subdomain" -> NameValidation.dnsSubdomain(value);

            default -> throw new IllegalStateException("no format is named " + format);
        };
    }
}
