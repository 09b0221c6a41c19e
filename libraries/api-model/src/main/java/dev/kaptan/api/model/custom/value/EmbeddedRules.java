package dev.kaptan.api.model.custom.value;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.MetadataRules;
import dev.kaptan.api.model.names.NameRules;
import dev.kaptan.api.model.schema.TypeCheck;
import dev.kaptan.api.model.schema.TypeMismatch;
import dev.kaptan.api.model.schema.UnknownFields;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Whole objects within an object ({@code x-kubernetes-embedded-resource}). */
public final class EmbeddedRules {

    private static final List<String> RESOURCE_FIELDS = List.of("apiVersion", "kind", "metadata");

    private final Faults faults = new Faults();

    private EmbeddedRules() {}

    static boolean isResourceField(String name) {
        return RESOURCE_FIELDS.contains(name);
    }

    /** Removes unknown fields and nulls of metadata. */
    static void prune(JsonNode metadata, String path, List<String> found) {
        if (metadata instanceof ObjectNode object) {
            for (String unknown : UnknownFields.removeFrom(object, ObjectMeta.SCHEMA)) {
                found.add(path + "." + unknown);
            }
        }
    }

    /** What is wrong with type and metadata of the objects within {@code value}. */
    public static List<Cause> check(SchemaNode schema, JsonNode value, String field) {
        var rules = new EmbeddedRules();
        rules.value(schema, value, new KeyedPath(field));
        return rules.faults.causes();
    }

    private void value(SchemaNode schema, JsonNode value, KeyedPath path) {
        if (value instanceof ObjectNode object) {
            if (schema.embeddedResource()) {
                resource(object, path);
            }
            for (Map.Entry<String, JsonNode> entry : object.properties()) {
                SchemaNode field = schema.field(entry.getKey());
                if (field != null && entry.getValue().isContainer()) {
                    value(field, entry.getValue(), path.of(schema, entry.getKey()));
                }
            }
        } else if (value.isArray() && schema.items() != null) {
            for (int i = 0; i < value.size(); i++) {
                if (value.get(i).isContainer()) {
                    value(schema.items(), value.get(i), path.element(i));
                }
            }
        }
    }

    private void resource(ObjectNode object, KeyedPath path) {
        apiVersion(object.path("apiVersion"), path.field("apiVersion").text());
        kind(object.path("kind"), path.field("kind").text());
        if (object.has("metadata")) {
            metadata(object.get("metadata"), path);
        }
    }

    private void apiVersion(JsonNode value, String field) {
        if (isText(value, field) && value.asString().chars().filter(c -> c == '/').count() > 1) {
            faults.invalid(
                    field, value.asString(), "unexpected GroupVersion string: " + value.asString());
        }
    }

    private void kind(JsonNode value, String field) {
        if (isText(value, field)) {
            List<String> wrong = NameRules.dns1035Label(value.asString().toLowerCase(Locale.ROOT));
            if (!wrong.isEmpty()) {
                faults.invalid(
                        field,
                        value.asString(),
                        "may have mixed case, but should otherwise match: "
                                + String.join(",", wrong));
            }
        }
    }

    private boolean isText(JsonNode value, String field) {
        if (value.isMissingNode()) {
            faults.required(field, "");
        } else if (!value.isString()) {
            faults.invalidShown(field, ErrorText.shown(value), "must be a string");
        } else if (value.asString().isEmpty()) {
            faults.invalid(field, "", "must not be empty");
        } else {
            return true;
        }
        return false;
    }

    private void metadata(JsonNode metadata, KeyedPath path) {
        ObjectNode resource = Json.object();
        resource.set("metadata", metadata.deepCopy());
        try {
            TypeCheck.check(resource, ObjectMeta.RESOURCE);
        } catch (TypeMismatch e) {
            faults.invalidShown(
                    path.field("metadata").text(),
                    ErrorText.shown(metadata),
                    String.valueOf(e.getMessage()));
            return;
        }
        ObjectNode checked = Json.ensureObject(resource, "metadata");
        if (checked.path("name").asString("").isEmpty()) {
            checked.put("name", "unnamed");
        }
        var errors = new FieldErrors();
        MetadataRules.validateCreate(
                resource, checked.has("namespace"), NameRules::pathSegment, errors);
        for (Cause cause : errors.causes()) {
            String field = path.field(cause.field()).text();
            faults.addAll(List.of(new Cause(cause.reason(), cause.message(), field)));
        }
    }
}
