package dev.kaptan.api.model;

import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.decode.FieldValidation;
import dev.kaptan.api.model.decode.ObjectDecoder;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.ObjectValidation;

import tools.jackson.databind.node.ObjectNode;

import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Builds objects of built-in kinds from YAML snippets. */
public final class SampleObjects {

    private SampleObjects() {}

    public static Kind kind(String apiVersion, String kind) {
        return Objects.requireNonNull(
                BuiltInKinds.kinds().byApiVersion(apiVersion, kind), apiVersion + " " + kind);
    }

    public static ObjectNode tree(String yaml) {
        return Yaml.parseObject(yaml.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the kind that the object declares. */
    public static Kind kindOf(ObjectNode object) {
        return kind(object.path("apiVersion").asString(), object.path("kind").asString());
    }

    /** Decodes an object strictly and applies its defaults. */
    public static ObjectNode defaulted(String yaml) {
        ObjectNode tree = tree(yaml);
        Kind kind = kindOf(tree);
        byte[] body = yaml.getBytes(StandardCharsets.UTF_8);
        ObjectNode object =
                ObjectDecoder.decode(
                                kind, body, ObjectDecoder.BodyFormat.YAML, FieldValidation.STRICT)
                        .object();
        ObjectValidation.applyDefaults(kind, object);
        return object;
    }

    /** Returns the validation errors of a create, one per line. */
    public static String validationErrors(ObjectNode object) {
        var lines = new StringBuilder();
        ObjectValidation.validateCreate(kindOf(object), object)
                .forEach(each ->
                        lines.append(each.field())
                                .append(": ")
                                .append(each.message())
                                .append('\n'));
        return lines.toString().strip();
    }

    /** Returns the validation errors of an update, one per line. */
    public static String validationErrors(ObjectNode object, ObjectNode old) {
        var lines = new StringBuilder();
        ObjectValidation.validateUpdate(kindOf(object), object, old)
                .forEach(each ->
                        lines.append(each.field())
                                .append(": ")
                                .append(each.message())
                                .append('\n'));
        return lines.toString().strip();
    }
}
