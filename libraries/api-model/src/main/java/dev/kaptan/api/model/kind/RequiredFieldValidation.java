package dev.kaptan.api.model.kind;

import dev.kaptan.api.model.json.Json;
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
 * Finds what the types of built-in kinds ask for and no strategy does: fields that must not be empty, and {@link FieldFormatValidation}.
 */
final class RequiredFieldValidation {

    private static final FieldRuleTable FIELDS = FieldRuleTable.read("required-fields.txt");

    /** Of more faults the others are not told: comparing all of them would take hours. */
    private static final int MOST_COMPARED = 100;

    private final FieldErrors errors = new FieldErrors();

    private RequiredFieldValidation() {}

    /** The fields that are asked for, as {@code io.k8s.api.core.v1.HostAlias.ip}. */
    static Set<String> known() {
        return FIELDS.names();
    }

    /**
     * Adds what is missing to {@code errors}, unless the place was complained of already, or the
     * old object lacks it as well.
     */
    static void check(
            Schema schema, ObjectNode object, @Nullable ObjectNode old, FieldErrors errors) {
        List<Cause> missing = missing(schema, object);
        if (missing.isEmpty()) {
            return;
        }
        List<Cause> added =
                old == null ? missing : ObjectValidation.without(missing, missing(schema, old));
        List<Cause> known = errors.causes().stream().limit(MOST_COMPARED).toList();
        errors.addAll(
                added.stream()
                        .limit(MOST_COMPARED)
                        .filter(cause -> known.stream().noneMatch(each -> touches(each, cause)))
                        .toList());
    }

    private static boolean touches(Cause one, Cause other) {
        return (one.field() + ".").startsWith(other.field() + ".")
                || (other.field() + ".").startsWith(one.field() + ".");
    }

    private static List<Cause> missing(Schema schema, ObjectNode object) {
        var fields = new RequiredFieldValidation();
        fields.object(schema, object, "");
        return fields.errors.causes().stream().distinct().toList();
    }

    private void value(@Nullable Schema schema, JsonNode value, String path) {
        if (schema == null) {
            return;
        }
        if (value instanceof ObjectNode object) {
            object(schema, object, path);
        } else if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                value(schema.items(), value.get(i), path + "[" + i + "]");
            }
        }
    }

    private void object(Schema schema, ObjectNode object, String path) {
        String prefix = path.isEmpty() ? "" : path + ".";
        for (FieldRule field : FIELDS.of(schema.definition())) {
            JsonNode value = object.path(field.name());
            boolean empty = value.isContainer() ? value.isEmpty() : value.asString("").isEmpty();
            if (empty && !value.isObject()) {
                complain(field, schema.property(field.name()), prefix + field.name());
            }
        }
        FieldFormatValidation.check(schema.definition(), object, prefix, errors);
        for (Map.Entry<String, JsonNode> entry : object.properties()) {
            if (entry.getValue().isContainer()) {
                String name = entry.getKey();
                Schema property = schema.property(name);
                if (property != null) {
                    value(property, entry.getValue(), prefix + name);
                } else {
                    value(schema.additionalProperties(), entry.getValue(), path + "[" + name + "]");
                }
            }
        }
        absent(schema, object, prefix);
    }

    /** A structure that is required and not there is one whose fields are all empty. */
    private void absent(Schema schema, ObjectNode object, String prefix) {
        for (String name : schema.required()) {
            Schema property = schema.property(name);
            if (!object.has(name) && property != null && !property.properties().isEmpty()) {
                object(property, Json.object(), prefix + name);
            }
        }
    }

    private void complain(FieldRule field, @Nullable Schema schema, String path) {
        switch (field.word()) {
            case "label-key" -> errors.invalid(path, "", NameValidation.qualifiedName(""));
            case "pairs" -> errors.required(path, "must contain at least one key/value pair");
            case "subdomain" -> errors.invalid(path, "", NameValidation.dnsSubdomain(""));
            case "label" -> errors.invalid(path, "", NameValidation.dnsLabel(""));
            case "operator" -> errors.invalid(path, "", "not a valid selector operator");
            case "address" ->
                    errors.invalid(
                            path,
                            "",
                            "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)");
            case "header" ->
                    errors.invalid(
                            path,
                            "",
                            "a valid HTTP header must consist of alphanumeric characters or '-'"
                                    + " (e.g. 'X-Header-Name', regex used for validation is"
                                    + " '[-A-Za-z0-9]+')");
            case "driver" -> {
                errors.required(path);
                errors.invalid(path, "", NameValidation.dnsSubdomain(""));
            }
            case "enumerated" -> enumerated(schema, path);
            default -> errors.required(path);
        }
    }

    private void enumerated(@Nullable Schema schema, String path) {
        List<JsonNode> allowed = schema == null ? List.of() : schema.enumeration();
        if (allowed.isEmpty()) {
            errors.required(path);
        } else {
            errors.notSupported(path, "", allowed.stream().map(JsonNode::asString).toList());
        }
    }
}
