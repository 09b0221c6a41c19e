package dev.kaptan.api.model.decode;

import dev.kaptan.api.model.custom.CustomResourceSchema;
import dev.kaptan.api.model.json.GoValueNormalizer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.protobuf.ProtobufDecoder;
import dev.kaptan.api.model.schema.FieldTypeChecker;
import dev.kaptan.api.model.schema.FieldValueCanonicalizer;
import dev.kaptan.api.model.schema.GoJsonSyntaxChecker;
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

/** Decodes request bodies into API objects. */
public final class ObjectDecoder {

    /** The number of bytes of an undecodable body to show in the error. */
    private static final int EXCERPT = 30;

    private static final String YAML_ERRORS = "yaml: unmarshal errors:\n  ";

    private ObjectDecoder() {}

    /**
     * The result of decoding a request body.
     *
     * @param object the object in canonical form, without unknown fields, nulls or defaults
     * @param warnings one per unknown or duplicate field if field validation is {@code Warn}
     */
    public record DecodedObject(ObjectNode object, List<String> warnings) {}

    /** The encoding of a request body. */
    public enum BodyFormat {
        JSON,
        YAML,
        PROTOBUF
    }

    /**
     * Decodes a body that must contain an object of {@code kind}. Missing {@code apiVersion} and
     * {@code kind} fields are filled in.
     *
     * @throws ApiException BadRequest with upstream's message
     */
    public static DecodedObject decode(
            Kind kind, byte[] body, BodyFormat format, FieldValidation validation) {
        return decode(kind, kind.apiVersion(), body, format, validation);
    }

    /**
     * Like {@link #decode}, but also accepts the legacy API version {@code formerVersion} and
     * rewrites it to the kind's.
     */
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
        return finish(kind, tree, validation, unknown -> strictErrors(body, format, unknown));
    }

    /**
     * Like {@link #decode}, but for an already parsed object, such as the result of a patch.
     * Modifies {@code tree}.
     */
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
                        case JSON -> kind.isTyped() ? Json.parseMerging(body) : Json.parse(body);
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
                        .formatted(
                                kind.kind(), TypeMismatchException.jsonType(tree), excerpt(body)));
    }

    private static @Nullable String syntaxError(byte[] body, MalformedBodyException rejection) {
        var error = GoJsonSyntaxChecker.error(body);
        return error == null ? rejection.getMessage() : error;
    }

    /**
     * Returns the start of the body as upstream shows it: in hexadecimal, unless it looks like
     * JSON.
     */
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

    /** Returns the messages for unknown and duplicate fields, in document order. */
    private static List<String> strictErrors(byte[] body, BodyFormat format, List<String> unknown) {
        return switch (format) {
            case JSON ->
                    Json.flaggedFields(body, Set.copyOf(unknown)).stream()
                            .map(field ->
                                    field.duplicate()
                                            ? "duplicate field \"" + field.path() + "\""
                                            : unknown(field.path()))
                            .toList();
            case YAML -> {
                var lines = Yaml.duplicateKeys(body);
                var strictErrors = new ArrayList<String>();
                if (!lines.isEmpty()) {
                    strictErrors.add(YAML_ERRORS + String.join("\n  ", lines));
                }
                unknown.forEach(path -> strictErrors.add(unknown(path)));
                yield strictErrors;
            }
            // Upstream skips the field numbers of later releases silently.
            case PROTOBUF -> List.of();
        };
    }

    private static String unknown(String path) {
        return "unknown field \"" + path + "\"";
    }

    private static DecodedObject finish(
            Kind kind,
            ObjectNode tree,
            FieldValidation validation,
            UnaryOperator<List<String>> strictErrors) {
        setKind(kind, tree);
        CustomResourceSchema schema = kind.strategy().customSchema();
        List<String> unknown;
        try {
            unknown =
                    schema == null
                            ? decodeTyped(kind, tree)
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
                        ? strictErrors.apply(unknown)
                        : repeatedFirst(strictErrors.apply(List.of()), unknown);
        if (validation == FieldValidation.STRICT && !found.isEmpty()) {
            throw ApiException.badRequest(
                    cannotBeHandled(kind) + "strict decoding error: " + String.join(", ", found));
        }
        return new DecodedObject(tree, found.stream().flatMap(ObjectDecoder::warnings).toList());
    }

    /** Splits a multi-line YAML error into one warning per line, as upstream does. */
    private static Stream<String> warnings(String strictError) {
        return strictError.startsWith(YAML_ERRORS)
                ? strictError.substring(YAML_ERRORS.length()).lines().map(String::strip)
                : Stream.of(strictError);
    }

    private static List<String> decodeTyped(Kind kind, ObjectNode tree) {
        if (!kind.isTyped()) {
            GoValueNormalizer.normalizeNumbers(tree);
        }
        FieldTypeChecker.check(tree, kind.schema());
        List<String> unknown = UnknownFieldPruner.removeFrom(tree, kind.schema());
        FieldValueCanonicalizer.apply(tree, kind.schema());
        if (kind.kind().equals("CustomResourceDefinition")) {
            NestedSchemaDecoder.decode(tree, kind.schema());
        }
        return unknown;
    }

    /**
     * Returns the errors for duplicate fields, followed by those for unknown fields, as upstream
     * orders them.
     */
    private static List<String> repeatedFirst(List<String> repeated, List<String> unknown) {
        var strictErrors = new ArrayList<>(repeated);
        unknown.forEach(path -> strictErrors.add(unknown(path)));
        return strictErrors;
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
