package dev.kaptan.api.model.decode;

import dev.kaptan.api.model.custom.CustomResourceSchema;
import dev.kaptan.api.model.json.GoValueNormalizer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.protobuf.ProtobufDecoder;
import dev.kaptan.api.model.schema.Canonicalizer;
import dev.kaptan.api.model.schema.FieldTypeChecker;
import dev.kaptan.api.model.schema.TypeMismatchException;
import dev.kaptan.api.model.schema.UnknownFieldPruner;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Makes objects out of request bodies. */
public final class ObjectDecoder {

    /** How many bytes of a body are shown that cannot be read. */
    private static final int EXCERPT = 30;

    private static final String YAML_ERRORS = "yaml: unmarshal errors:\n  ";

    private ObjectDecoder() {}

    /**
     * @param object the object, without unknown fields and nulls, in canonical form, not defaulted
     * @param warnings one for each unknown or duplicate field where the validation warns
     */
    public record DecodedObject(ObjectNode object, List<String> warnings) {}

    /** How a body is written. */
    public enum BodyFormat {
        JSON,
        YAML,
        PROTOBUF
    }

    /**
     * Decodes a body that must hold an object of {@code kind}; {@code apiVersion} and {@code kind}
     * may be missing and are then set.
     *
     * @throws ApiException BadRequest, in upstream's words
     */
    public static DecodedObject decode(
            Kind kind, byte[] body, BodyFormat format, FieldValidation validation) {
        return decode(kind, kind.apiVersion(), body, format, validation);
    }

    /** As {@link #decode}, where {@code formerVersion} stands for the kind's own. */
    public static DecodedObject decode(
            Kind kind,
            String formerVersion,
            byte[] body,
            BodyFormat format,
            FieldValidation validation) {
        ObjectNode tree = parse(kind, body, format);
        if (tree.path("apiVersion").asString("").equals(formerVersion)) {
            tree.put("apiVersion", kind.apiVersion());
        }
        return finish(kind, tree, validation, unknown -> complaints(body, format, unknown));
    }

    /** As {@link #decode}, for the result of a patch. Changes {@code tree}. */
    public static DecodedObject check(Kind kind, ObjectNode tree, FieldValidation validation) {
        return finish(
                kind,
                tree,
                validation,
                unknown -> unknown.stream().map(ObjectDecoder::unknown).toList());
    }

    private static ObjectNode parse(Kind kind, byte[] body, BodyFormat format) {
        JsonNode tree;
        try {
            tree =
                    switch (format) {
                        case JSON -> kind.typed() ? Json.parseMerging(body) : Json.parse(body);
                        case YAML -> Yaml.parse(body);
                        case PROTOBUF -> ProtobufDecoder.read(kind.definition(), body);
                    };
        } catch (MalformedBodyException e) {
            String why =
                    switch (format) {
                        case JSON ->
                                "couldn't get version/kind; json parse error: "
                                        + syntaxError(body, e);
                        case YAML -> "yaml: " + e.getMessage();
                        case PROTOBUF -> e.getMessage();
                    };
            throw ApiException.badRequest(
                    "the object provided is unrecognized (must be of type %s): %s (%s)"
                            .formatted(kind.kind(), why, excerpt(body)));
        }
        if (tree instanceof ObjectNode object) {
            return object;
        }
        throw ApiException.badRequest(
                "the object provided is unrecognized (must be of type %s): couldn't get version/kind; json parse error: json: cannot unmarshal %s into Go value of type struct { APIVersion string \"json:\\\"apiVersion,omitempty\\\"\"; Kind string \"json:\\\"kind,omitempty\\\"\" } (%s)"
                        .formatted(kind.kind(), TypeMismatchException.jsonType(tree), excerpt(body)));
    }

    private static @Nullable String syntaxError(byte[] body, MalformedBodyException refusal) {
        var error = GoJsonSyntaxChecker.error(body);
        return error == null ? refusal.getMessage() : error;
    }

    /** The beginning, in hexadecimal unless it looks like JSON, as upstream shows it. */
    private static String excerpt(byte[] body) {
        if (body.length == 0) {
            return "<empty>";
        }
        byte[] shown = Arrays.copyOf(body, Math.min(body.length, EXCERPT));
        String text =
                body[0] == '{'
                        ? new String(shown, StandardCharsets.UTF_8)
                        : HexFormat.of().formatHex(shown);
        return body.length > EXCERPT ? text + " ..." : text;
    }

    /** What to say of unknown fields and of keys that occur twice, in the body's order. */
    private static List<String> complaints(byte[] body, BodyFormat format, List<String> unknown) {
        return switch (format) {
            case JSON ->
                    Json.remarkableFields(body, Set.copyOf(unknown)).stream()
                            .map(field ->
                                    field.repeated()
                                            ? "duplicate field \"" + field.path() + "\""
                                            : unknown(field.path()))
                            .toList();
            case YAML -> {
                var lines = Yaml.duplicateKeys(body);
                var complaints = new ArrayList<String>();
                if (!lines.isEmpty()) {
                    complaints.add(YAML_ERRORS + String.join("\n  ", lines));
                }
                unknown.forEach(path -> complaints.add(unknown(path)));
                yield complaints;
            }
            case PROTOBUF -> unknown.stream().map(ObjectDecoder::unknown).toList();
        };
    }

    private static String unknown(String path) {
        return "unknown field \"" + path + "\"";
    }

    private static DecodedObject finish(
            Kind kind,
            ObjectNode tree,
            FieldValidation validation,
            UnaryOperator<List<String>> complaints) {
        setKind(kind, tree);
        CustomResourceSchema schema = kind.strategy().customSchema();
        List<String> unknown;
        try {
            unknown =
                    schema == null
                            ? fitToType(kind, tree)
                            : CustomResourceDecoder.decode(
                                    tree, schema, kind.schema().property("metadata"));
        } catch (TypeMismatchException | MalformedBodyException e) {
            throw ApiException.badRequest(cannotBeHandled(kind) + e.getMessage());
        }
        if (validation == FieldValidation.IGNORE) {
            return new DecodedObject(tree, List.of());
        }
        List<String> found =
                schema == null
                        ? complaints.apply(unknown)
                        : repeatedFirst(complaints.apply(List.of()), unknown);
        if (validation == FieldValidation.STRICT && !found.isEmpty()) {
            throw ApiException.badRequest(
                    cannotBeHandled(kind) + "strict decoding error: " + String.join(", ", found));
        }
        return new DecodedObject(tree, found.stream().flatMap(ObjectDecoder::warnings).toList());
    }

    /** Upstream joins the errors of YAML in one, and warns of each. */
    private static Stream<String> warnings(String complaint) {
        return complaint.startsWith(YAML_ERRORS)
                ? complaint.substring(YAML_ERRORS.length()).lines().map(String::strip)
                : Stream.of(complaint);
    }

    private static List<String> fitToType(Kind kind, ObjectNode tree) {
        if (!kind.typed()) {
            GoValueNormalizer.limitNumbers(tree);
        }
        FieldTypeChecker.check(tree, kind.schema());
        List<String> unknown = UnknownFieldPruner.removeFrom(tree, kind.schema());
        Canonicalizer.apply(tree, kind.schema());
        return unknown;
    }

    /** Upstream's order where an object has no type. */
    private static List<String> repeatedFirst(List<String> repeated, List<String> unknown) {
        var complaints = new ArrayList<>(repeated);
        unknown.forEach(path -> complaints.add(unknown(path)));
        return complaints;
    }

    private static String cannotBeHandled(Kind kind) {
        return "%s in version \"%s\" cannot be handled as a %s: "
                .formatted(kind.kind(), kind.version(), kind.kind());
    }

    private static void setKind(Kind kind, ObjectNode tree) {
        String found = tree.path("kind").asString("");
        String version = tree.path("apiVersion").asString("");
        boolean sameKind = found.isEmpty() || found.equals(kind.kind());
        boolean sameVersion = version.isEmpty() || version.equals(kind.apiVersion());
        if (sameKind && !sameVersion) {
            throw ApiException.badRequest(
                    "the API version in the data (%s) does not match the expected API version (%s)"
                            .formatted(version, kind.apiVersion()));
        }
        if (!sameKind) {
            throw ApiException.badRequest(
                    "the object provided is unrecognized: the API version in the data (%s, Kind=%s) does not match the expected API version (%s, Kind=%s)"
                            .formatted(version, found, kind.apiVersion(), kind.kind()));
        }
        tree.put("kind", kind.kind());
        tree.put("apiVersion", kind.apiVersion());
    }
}
