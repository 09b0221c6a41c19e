package dev.kaptan.api.engine.registry.write;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.patch.JsonPatch;
import dev.kaptan.api.model.patch.MergePatch;
import dev.kaptan.api.model.patch.StrategicMergePatch;
import dev.kaptan.api.model.schema.Schema;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The parsed body of a PATCH request. */
public sealed interface Patch {

    /** A JSON Patch (RFC 6902). */
    record JsonPatchBody(JsonNode patch) implements Patch {}

    /** A JSON Merge Patch (RFC 7396). */
    record MergePatchBody(ObjectNode patch) implements Patch {}

    /** A strategic merge patch, which merges lists by key. */
    record StrategicMergePatchBody(ObjectNode patch) implements Patch {}

    String STRATEGIC = "application/strategic-merge-patch+json";

    List<String> ACCEPTED =
            List.of(
                    "application/json-patch+json",
                    "application/merge-patch+json",
                    STRATEGIC,
                    ServerSideApplyHandler.MEDIA_TYPE);

    /**
     * Parses the body according to its media type. Custom resources do not support strategic merge
     * patch, because their lists have no merge strategy.
     *
     * @throws ApiException UnsupportedMediaType for an unsupported type; BadRequest for invalid
     *     JSON
     */
    static Patch of(Kind kind, ApiRequest request) {
        String type = RequestBodyDecoder.mediaType(request.contentType());
        List<String> accepted = accepted(kind);
        if (!accepted.contains(type)) {
            throw ApiException.unsupportedMediaType(accepted);
        }
        return switch (type) {
            case "application/json-patch+json" -> new JsonPatchBody(parse(request));
            case "application/merge-patch+json" -> new MergePatchBody(object(request));
            case STRATEGIC -> new StrategicMergePatchBody(object(request));
            default -> throw new IllegalArgumentException("apply is served elsewhere");
        };
    }

    private static List<String> accepted(Kind kind) {
        return kind.strategy().customSchema() == null
                ? ACCEPTED
                : ACCEPTED.stream().filter(each -> !each.equals(STRATEGIC)).toList();
    }

    private static JsonNode parse(ApiRequest request) {
        try {
            return Json.parse(request.body().read());
        } catch (MalformedBodyException e) {
            throw ApiException.badRequest("error decoding patch: " + e.getMessage());
        }
    }

    private static ObjectNode object(ApiRequest request) {
        if (parse(request) instanceof ObjectNode object) {
            return object;
        }
        throw ApiException.badRequest(
                "error decoding patch: json: cannot unmarshal into Go value of type"
                        + " map[string]interface {}");
    }

    /**
     * Returns the patched object without modifying either input.
     *
     * @throws ApiException BadRequest or Invalid if the patch cannot be applied
     */
    default ObjectNode apply(ObjectNode object, Schema schema) {
        JsonNode result =
                switch (this) {
                    case JsonPatchBody(JsonNode patch) -> JsonPatch.apply(object, patch);
                    case MergePatchBody(ObjectNode patch) -> MergePatch.apply(object, patch);
                    case StrategicMergePatchBody(ObjectNode patch) ->
                            StrategicMergePatch.apply(object, patch, schema);
                };
        if (result instanceof ObjectNode patched) {
            return patched;
        }
        throw ApiException.unprocessable("the patch result is not an object");
    }
}
