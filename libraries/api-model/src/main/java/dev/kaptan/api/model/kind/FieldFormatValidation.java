package dev.kaptan.api.model.kind;

import dev.kaptan.api.model.kind.FieldRuleTable.FieldRule;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.ResourceNames;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Arrays;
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
     * @param prefix the path prefix of the object's fields, such as {@code spec.}
     */
    static void validate(String type, ObjectNode object, String prefix, FieldErrors errors) {
        for (FieldRule field : FIELDS.of(type)) {
            JsonNode value = object.path(field.name());
            if (!value.isMissingNode() && !value.isNull()) {
                validate(field.qualifier(), value, prefix + field.name(), errors);
            }
        }
    }

    private static void validate(String format, JsonNode value, String path, FieldErrors errors) {
        switch (format) {
            case "labels" -> errors.addAll(ObjectMetaValidation.validateLabels(value, path));
            case "pairs" -> {
                if (value.isEmpty()) {
                    errors.required(path, "must contain at least one key/value pair");
                }
            }

            case "non-negative" ->
                    ResourceNames.validateAmount("storage", new Field(value, path, errors));
            case "object" -> new Field(value, path, errors).requireObjectIfSet();
            case "selector" -> LabelSelectorValidation.validate(value, path, errors);
            case "volume-mode" -> validateVolumeMode(value.asString(""), path, errors);
            default -> validateString(format, value.asString(""), path, errors);
        }
    }

    private static void validateVolumeMode(String mode, String path, FieldErrors errors) {
        List<String> modes = List.of("Block", "Filesystem");
        if (!modes.contains(mode)) {
            errors.notSupported(path, mode, modes);
        }
    }

    private static void validateString(
            String format, String value, String path, FieldErrors errors) {
        boolean alsoEmpty = format.endsWith("!");
        if (value.isEmpty() && !alsoEmpty) {
            return;
        }
        if (format.equals("driver") && value.length() > MAX_DRIVER_NAME_LENGTH) {
            errors.tooLong(path, MAX_DRIVER_NAME_LENGTH);
        }
        String name = alsoEmpty ? format.substring(0, format.length() - 1) : format;
        errors.invalid(path, value, formatErrors(name, value));
    }

    private static List<String> formatErrors(String format, String value) {
        return switch (format) {
            case "driver" -> NameValidation.dnsSubdomain(value.toLowerCase(Locale.ROOT));
            case "label" -> NameValidation.dnsLabel(value);
            case "label-key" -> NameValidation.qualifiedName(value);
            case "label-value" -> NameValidation.labelValue(value);
            case "path-segment" -> NameValidation.pathSegment(value);
            case "provisioner" -> NameValidation.qualifiedName(value.toLowerCase(Locale.ROOT));
            case "subdomain" -> NameValidation.dnsSubdomain(value);
            case "subdomains" ->
                    Arrays.stream(value.split("/", -1))
                            .flatMap(part -> NameValidation.dnsSubdomain(part).stream())
                            .toList();
            default -> throw new IllegalStateException("no format is named " + format);
        };
    }
}
