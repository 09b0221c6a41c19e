package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.model.decode.FieldValidation;
import dev.kaptan.api.model.decode.ObjectDecoder;
import dev.kaptan.api.model.decode.ObjectDecoder.DecodedObject;
import dev.kaptan.api.model.json.GoValueFormatter;
import dev.kaptan.api.model.json.GoValueNormalizer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.patch.JsonPatch;
import dev.kaptan.api.model.patch.MergePatch;
import dev.kaptan.api.model.patch.StrategicMergePatch;
import dev.kaptan.api.model.schema.FieldTypeChecker;
import dev.kaptan.api.model.schema.TypeMismatchException;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The parsed body of a PATCH request: a JSON patch, a merge patch or a strategic merge patch. */
public final class Patch {

    private static final String JSON = "application/json-patch+json";
    private static final String MERGE = "application/merge-patch+json";
    private static final String STRATEGIC = "application/strategic-merge-patch+json";

    private static final List<String> ACCEPTED =
            List.of(JSON, MERGE, STRATEGIC, ServerSideApplyHandler.MEDIA_TYPE);

    private static final Set<String> OPERATION_FIELDS = Set.of("op", "path", "from", "value");

    private final String type;
    private final JsonNode patch;
    private final FieldValidation validation;

    /** The unknown and duplicate fields of the patch itself. */
    private final List<String> strictErrors;

    private Patch(String type, byte[] body, FieldValidation validation) {
        this.type = type;
        this.patch = parse(body);
        this.validation = validation;
        if (!type.equals(JSON) && !patch.isObject()) {
            throw ApiException.badRequest(
                    "error decoding patch: json: cannot unmarshal "
                            + TypeMismatchException.jsonType(patch)
                            + " into Go value of type map[string]interface {}");
        }
        this.strictErrors = validation == FieldValidation.IGNORE ? List.of() : strictErrors(body);
    }

    /**
     * Parses the body according to its media type. Custom resources do not support strategic merge
     * patch, because their lists have no merge strategy.
     *
     * @throws ApiException UnsupportedMediaType for an unsupported type; BadRequest for invalid
     *     JSON
     */
    public static Patch of(Kind kind, ApiRequest request) {
        String type = RequestBodyDecoder.mediaType(request.contentType());
        List<String> accepted = accepted(kind);
        if (!accepted.contains(type)) {
            throw ApiException.unsupportedMediaType(accepted);
        }
        return new Patch(type, request.body().read(), RequestBodyDecoder.validation(request));
    }

    private static List<String> accepted(Kind kind) {
        return kind.strategy().customSchema() == null
                ? ACCEPTED
                : ACCEPTED.stream().filter(each -> !each.equals(STRATEGIC)).toList();
    }

    private static JsonNode parse(byte[] body) {
        try {
            return Json.parse(body);
        } catch (MalformedBodyException e) {
            throw ApiException.badRequest("error decoding patch: " + e.getMessage());
        }
    }

    private List<String> strictErrors(byte[] body) {
        String format = type.equals(JSON) ? "json patch %s field \"%s\"" : "%s field \"%s\"";
        return Json.flaggedFields(body, unknownOperationFields()).stream()
                .map(field ->
                        format.formatted(field.duplicate() ? "duplicate" : "unknown", field.path()))
                .toList();
    }

    private Set<String> unknownOperationFields() {
        var unknown = new HashSet<String>();
        for (int index = 0; patch.isArray() && index < patch.size(); index++) {
            for (String name : patch.get(index).propertyNames()) {
                if (!OPERATION_FIELDS.contains(name)) {
                    unknown.add("[" + index + "]." + name);
                }
            }
        }
        return unknown;
    }

    /**
     * Patches an object, which is not modified, and decodes the result.
     *
     * @throws ApiException BadRequest or Invalid if the patch cannot be applied; Invalid if the
     *     result is not an object of the kind
     */
    public DecodedObject apply(Kind kind, ObjectNode object) {
        DecodedObject decoded = decode(kind, patched(kind, object));
        var warnings = new ArrayList<>(strictErrors);
        warnings.addAll(decoded.warnings());
        if (validation == FieldValidation.STRICT && !warnings.isEmpty()) {
            throw invalid("strict decoding error: " + String.join(", ", warnings));
        }
        return new DecodedObject(decoded.object(), warnings);
    }

    private JsonNode patched(Kind kind, ObjectNode object) {
        return switch (type) {
            case JSON -> jsonPatched(object);
            case MERGE -> MergePatch.apply(object, patch);
            default -> strategicallyPatched(kind, object);
        };
    }

    /**
     * Upstream converts the result to the type of the target without JSON. So the patch's kind and
     * apiVersion do not matter, and 2.0 is an integer.
     */
    private JsonNode strategicallyPatched(Kind kind, ObjectNode object) {
        var changes = ((ObjectNode) patch).deepCopy();
        try {
            GoValueNormalizer.normalizeNumbers(changes);
        } catch (MalformedBodyException e) {
            throw ApiException.badRequest("error decoding patch: " + e.getMessage());
        }
        Stream.of("kind", "apiVersion")
                .filter(field -> changes.path(field).isString())
                .forEach(changes::remove);
        return StrategicMergePatch.apply(object, changes, kind.schema());
    }

    /** Upstream does not tell a client why a JSON patch does not apply. */
    private JsonNode jsonPatched(ObjectNode object) {
        try {
            return JsonPatch.apply(object, patch);
        } catch (ApiException e) {
            throw e.code() == 422 ? ApiException.unprocessable("") : e;
        }
    }

    private DecodedObject decode(Kind kind, JsonNode result) {
        if (!(result instanceof ObjectNode object)) {
            throw invalid("the patch result is not an object");
        }
        if (kind.strategy().customSchema() != null) {
            requireKind(kind, object);
        } else if (!type.equals(STRATEGIC) && Json.text(object, "apiVersion").isEmpty()) {
            throw ApiException.badRequest(
                    "the API version in the data () does not match the expected API version (%s)"
                            .formatted(kind.apiVersion()));
        }
        try {
            return ObjectDecoder.check(
                    kind,
                    object,
                    validation == FieldValidation.IGNORE ? validation : FieldValidation.WARN);
        } catch (ApiException e) {
            if (type.equals(STRATEGIC)) {
                requireConvertible(kind, object);
            }
            throw invalid(
                    e.status().message().replaceFirst("^.*? cannot be handled as a \\w+: ", ""));
        }
    }

    /**
     * Upstream converts the result of a strategic merge patch without JSON, which has other errors.
     */
    private void requireConvertible(Kind kind, ObjectNode object) {
        try {
            FieldTypeChecker.check(object, kind.schema());
        } catch (TypeMismatchException e) {
            throw invalid(e.conversionMessage());
        }
    }

    /** A custom resource has no Go type from which its kind could be restored. */
    private void requireKind(Kind kind, ObjectNode object) {
        String found = Json.text(object, "kind");
        if (found.isEmpty()) {
            throw invalid("Object 'Kind' is missing");
        }
        if (!found.equals(kind.kind())) {
            Field field = Field.at("kind");
            field.invalid(found, "must be " + kind.kind());
            throw ApiException.invalid(
                    kind.group(), found, Json.text(object, "metadata", "name"), field.causes());
        }
    }

    private ApiException invalid(String reason) {
        Field field = Field.at("patch");
        field.invalid(
                type.equals(STRATEGIC) ? GoValueFormatter.of(patch) : patch.toString(), reason);
        return ApiException.invalid("", "", "", field.causes());
    }
}
