package dev.kaptan.api.model.kind;

import dev.kaptan.api.model.kind.FieldRuleTable.FieldRule;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.schema.Schema;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Validates the required fields and {@link FieldFormatValidation field formats} of built-in types,
 * using rule tables.
 */
final class RequiredFieldValidation {

    private static final FieldRuleTable FIELDS = FieldRuleTable.read("required-fields.txt");

    /** The maximum number of errors to report, because removing duplicates takes quadratic time. */
    private static final int MAX_COMPARED = 100;

    private final FieldErrors errors = new FieldErrors();

    private RequiredFieldValidation() {}

    /** Returns the required fields, such as {@code io.k8s.api.core.v1.HostAlias.ip}. */
    static Set<String> known() {
        return FIELDS.names();
    }

    /**
     * Adds an error for each missing field, unless its path already has an error or the old object
     * lacks the field too.
     */
    static void validate(
            Schema schema, ObjectNode object, @Nullable ObjectNode old, FieldErrors errors) {
        List<Cause> missing = missing(schema, object);
        if (missing.isEmpty()) {
            return;
        }
        List<Cause> added =
                old == null ? missing : ObjectValidation.without(missing, missing(schema, old));
        List<Cause> known = errors.causes().stream().limit(MAX_COMPARED).toList();
        errors.addAll(
                added.stream()
                        .limit(MAX_COMPARED)
                        .filter(cause -> known.stream().noneMatch(each -> overlaps(each, cause)))
                        .toList());
    }

    private static boolean overlaps(Cause one, Cause other) {
        return (one.field() + ".").startsWith(other.field() + ".")
                || (other.field() + ".").startsWith(one.field() + ".");
    }

    private static List<Cause> missing(Schema schema, ObjectNode object) {
        var fields = new RequiredFieldValidation();
        fields.validateObject(schema, object, "");
        return fields.errors.causes().stream().distinct().toList();
    }

    private void validateValue(@Nullable Schema schema, JsonNode value, String path) {
        if (schema == null) {
            return;
        }
        if (value instanceof ObjectNode object) {
            validateObject(schema, object, path);
        } else if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                validateValue(schema.items(), value.get(i), path + "[" + i + "]");
            }
        }
    }

    private void validateObject(Schema schema, ObjectNode object, String path) {
        String prefix = path.isEmpty() ? "" : path + ".";
        for (FieldRule field : FIELDS.of(schema.definition())) {
            JsonNode value = object.path(field.name());
            boolean empty = value.isContainer() ? value.isEmpty() : value.asString("").isEmpty();
            if (empty && !value.isObject()) {
                reportMissing(field, schema.property(field.name()), prefix + field.name());
            }
        }
        FieldFormatValidation.validate(schema.definition(), object, prefix, errors);
        for (Map.Entry<String, JsonNode> entry : object.properties()) {
            if (entry.getValue().isContainer()) {
                String name = entry.getKey();
                Schema property = schema.property(name);
                if (property != null) {
                    validateValue(property, entry.getValue(), prefix + name);
                } else {
                    validateValue(
                            schema.additionalProperties(),
                            entry.getValue(),
                            path + "[" + name + "]");
                }
            }
        }
    }

    private void reportMissing(FieldRule field, @Nullable Schema schema, String path) {
        switch (field.qualifier()) {
            case "label-key" -> errors.invalid(path, "", NameValidation.qualifiedName(""));
            case "pairs" -> errors.required(path, "must contain at least one key/value pair");
            case "subdomain" -> errors.invalid(path, "", NameValidation.dnsSubdomain(""));
            case "label" -> errors.invalid(path, "", NameValidation.dnsLabel(""));
            case "operator" -> errors.invalid(path, "", "not a valid selector operator");
            case "driver" -> {
                errors.required(path);
                errors.invalid(path, "", NameValidation.dnsSubdomain(""));
            }
            case "enumerated" -> reportMissingEnum(schema, path);
            default -> errors.required(path);
        }
    }

    private void reportMissingEnum(@Nullable Schema schema, String path) {
        List<JsonNode> allowed = schema == null ? List.of() : schema.enumeration();
        if (allowed.isEmpty()) {
            errors.required(path);
        } else {
            errors.notSupported(path, "", allowed.stream().map(JsonNode::asString).toList());
        }
    }
}
