package dev.kaptan.api.model.kind;

import dev.kaptan.api.model.kind.FieldRuleTable.FieldRule;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.schema.Schema;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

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

    private RequiredFieldValidation() {}

    /** Returns the required fields, such as {@code io.k8s.api.core.v1.HostAlias.ip}. */
    static Set<String> known() {
        return FIELDS.names();
    }

    /**
     * Adds an error for each missing field, unless its path already has an error or the old object
     * lacks the field too.
     */
    static void validate(Schema schema, Field object, @Nullable ObjectNode old) {
        List<Cause> missing = missing(schema, object.object());
        if (missing.isEmpty()) {
            return;
        }
        List<Cause> added =
                old == null ? missing : ObjectValidation.without(missing, missing(schema, old));
        List<Cause> known = object.causes().stream().limit(MAX_COMPARED).toList();
        object.addAll(
                added.stream()
                        .limit(MAX_COMPARED)
                        .filter(cause -> known.stream().noneMatch(each -> overlaps(each, cause)))
                        .toList());
    }

    private static boolean overlaps(Cause one, Cause other) {
        return (one.field() + ".").startsWith(other.field() + ".")
                || (other.field() + ".").startsWith(one.field() + ".");
    }

    private static List<Cause> missing(Schema schema, ObjectNode json) {
        Field object = Field.of(json);
        validateObject(schema, object);
        return object.causes().stream().distinct().toList();
    }

    private static void validateValue(@Nullable Schema schema, Field field) {
        if (schema != null && field.isObject()) {
            validateObject(schema, field);
        } else if (schema != null) {
            field.items().forEach(item -> validateValue(schema.items(), item));
        }
    }

    private static void validateObject(Schema schema, Field object) {
        for (FieldRule rule : FIELDS.of(schema.definition())) {
            Field field = object.get(rule.name());
            if (field.isEmpty() && !field.isObject()) {
                reportMissing(rule, schema.property(rule.name()), field);
            }
        }
        FieldFormatValidation.validate(schema.definition(), object);
        for (Map.Entry<String, JsonNode> entry : object.value().properties()) {
            if (entry.getValue().isContainer()) {
                Schema property = schema.property(entry.getKey());
                if (property != null) {
                    validateValue(property, object.get(entry.getKey()));
                } else {
                    validateValue(schema.additionalProperties(), object.key(entry.getKey()));
                }
            }
        }
    }

    private static void reportMissing(FieldRule rule, @Nullable Schema schema, Field field) {
        switch (rule.qualifier()) {
            case "label-key" -> field.check(NameValidation::qualifiedName);
            case "named" -> field.required(rule.name() + " is not specified");
            case "pairs" -> field.required("must contain at least one key/value pair");
            case "subdomain" -> field.check(NameValidation::dnsSubdomain);
            case "label" -> field.check(NameValidation::dnsLabel);
            case "operator" -> field.invalid("", "not a valid selector operator");
            case "driver" -> {
                field.required("");
                field.check(NameValidation::dnsSubdomain);
            }
            case "enumerated" -> reportMissingEnum(schema, field);
            default -> field.required("");
        }
    }

    private static void reportMissingEnum(@Nullable Schema schema, Field field) {
        List<JsonNode> allowed = schema == null ? List.of() : schema.enumeration();
        if (allowed.isEmpty()) {
            field.required("");
        } else {
            field.notSupported("\"\"", allowed.stream().map(JsonNode::asString).sorted().toList());
        }
    }
}
