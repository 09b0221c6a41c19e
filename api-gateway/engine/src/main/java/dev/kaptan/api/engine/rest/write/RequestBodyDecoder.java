package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.decode.FieldValidation;
import dev.kaptan.api.model.decode.ObjectDecoder;
import dev.kaptan.api.model.decode.ObjectDecoder.BodyFormat;
import dev.kaptan.api.model.decode.ObjectDecoder.DecodedObject;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Decodes request bodies into objects. */
public final class RequestBodyDecoder {

    private static final List<String> ACCEPTED =
            List.of("application/json", "application/yaml", "application/vnd.kubernetes.protobuf");

    private static final List<String> FIELD_VALIDATIONS = List.of("Ignore", "Strict", "Warn");

    /** A media type with parameters that Go's mime package accepts. */
    private static final Pattern PARAMETERS =
            Pattern.compile("[^;]*(?:; *[-\\w.*]+ *= *(?:[^;\\s\"]+|\"[^\"]*\") *)*+;? *");

    private RequestBodyDecoder() {}

    /**
     * Decodes the object in the body.
     *
     * @throws ApiException UnsupportedMediaType, or BadRequest with upstream's message
     */
    public static DecodedObject object(Kind kind, ApiRequest request) {
        return object(kind, kind.apiVersion(), request);
    }

    /**
     * Like {@link #object(Kind, ApiRequest)}, but also accepts {@code legacyVersion}, an older API
     * version with the same fields.
     */
    public static DecodedObject object(Kind kind, String legacyVersion, ApiRequest request) {
        BodyFormat format = format(request.contentType());
        var validation = validation(request);
        return ObjectDecoder.decode(kind, legacyVersion, request.body().read(), format, validation);
    }

    /**
     * Returns the client's {@code fieldValidation} mode.
     *
     * @throws ApiException Invalid for an unsupported value
     */
    public static FieldValidation validation(ApiRequest request) {
        String value = request.query().first("fieldValidation");
        if (!value.isEmpty() && !FIELD_VALIDATIONS.contains(value)) {
            throw FieldManagerName.invalid(
                    request,
                    "fieldValidation",
                    "FieldValueNotSupported",
                    "Unsupported value: \"%s\": supported values: \"\", \"Ignore\", \"Strict\", \"Warn\""
                            .formatted(value));
        }
        return FieldValidation.of(value);
    }

    static BodyFormat format(String contentType) {
        if (contentType.indexOf(';') >= 0 && !PARAMETERS.matcher(contentType).matches()) {
            throw ApiException.unsupportedMediaType(ACCEPTED);
        }
        return switch (mediaType(contentType)) {
            case "", "application/json" -> BodyFormat.JSON;
            case "application/yaml" -> BodyFormat.YAML;
            case "application/vnd.kubernetes.protobuf" -> BodyFormat.PROTOBUF;
            default -> throw ApiException.unsupportedMediaType(ACCEPTED);
        };
    }

    /** Returns the Content-Type without parameters, in lower case. */
    static String mediaType(String contentType) {
        int semicolon = contentType.indexOf(';');
        String type = semicolon < 0 ? contentType : contentType.substring(0, semicolon);
        return type.strip().toLowerCase(Locale.ROOT);
    }

    /**
     * Sets the object's namespace from the request path.
     *
     * @throws ApiException BadRequest if the object specifies a different namespace
     */
    public static void alignNamespace(ObjectNode object, WriteTarget target) {
        String own = MetadataFields.namespace(object);
        if (target.namespace().isEmpty() || !target.resource().kind().namespaced()) {
            MetadataFields.of(object).remove("namespace");
        } else if (own.isEmpty()) {
            MetadataFields.of(object).put("namespace", target.namespace());
        } else if (!own.equals(target.namespace())) {
            throw ApiException.badRequest(
                    "the namespace of the provided object does not match the namespace sent on the"
                            + " request");
        }
    }

    /**
     * Sets the object's name from the request path.
     *
     * @throws ApiException BadRequest if the object specifies a different name
     */
    public static void alignName(ObjectNode object, WriteTarget target) {
        String own = MetadataFields.name(object);
        if (own.isEmpty()) {
            MetadataFields.of(object).put("name", target.name());
        } else if (!own.equals(target.name())) {
            throw ApiException.badRequest(
                    "the name of the object (%s) does not match the name on the URL (%s)"
                            .formatted(own, target.name()));
        }
    }

    /** Like {@link #alignName}, but a body without a name is a bad request. */
    public static void requireName(ObjectNode object, WriteTarget target) {
        if (MetadataFields.name(object).isEmpty()) {
            throw ApiException.badRequest(
                    "the name of the object (%s based on URL) was undeterminable: name must be provided"
                            .formatted(target.name()));
        }
        alignName(object, target);
    }
}
