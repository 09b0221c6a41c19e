package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.model.apply.ApplyConfigurationMerger;
import dev.kaptan.api.model.decode.FieldValidation;
import dev.kaptan.api.model.decode.ObjectDecoder;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.patch.JsonPatch;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status.Details;
import dev.kaptan.cel.schema.CelToJsonConverter;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.ConstructedObject;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Applies the result of a mutation expression to an object, failing with upstream's messages. */
final class PolicyPatchApplier {

    private PolicyPatchApplier() {}

    /**
     * Merges an apply configuration (a CEL {@code Object}) into an object, like server-side apply.
     *
     * @param before an object of {@code kind}; not modified
     * @throws CelException if the merge fails
     */
    static ObjectNode applyConfiguration(Object result, ObjectNode before, Kind kind) {
        var config = (ObjectNode) CelToJsonConverter.of(result);
        requireTypes((ConstructedObject) result);
        config.set("apiVersion", before.path("apiVersion"));
        config.set("kind", before.path("kind"));
        try {
            ObjectNode merged = ApplyConfigurationMerger.merge(before, config, kind.schema());
            return decoded(kind, merged.deepCopy(), FieldValidation.IGNORE);
        } catch (IllegalArgumentException e) {
            throw new CelException("error applying patch: " + e.getMessage());
        }
    }

    /**
     * Applies a list of {@code JSONPatch} operations, or none if a test operation fails.
     *
     * @param before not modified
     * @throws CelException if the operations cannot be applied
     * @throws ApiException InternalError if the result is not a valid object of the kind
     */
    static ObjectNode applyJsonPatch(Object result, ObjectNode before, Kind kind) {
        JsonNode patch = CelToJsonConverter.of(result);
        for (Object each : (List<?>) result) {
            if (((ConstructedObject) each).field("value") instanceof ConstructedObject value) {
                requireTypes(value);
            }
        }
        JsonNode after;
        try {
            after = JsonPatch.applyIfTestsPass(before, patch);
        } catch (ApiException e) {
            throw new CelException("JSON Patch: " + reason(e));
        }
        if (after == null) {
            return before.deepCopy();
        }
        if (after instanceof ObjectNode object) {
            return decoded(kind, object, FieldValidation.STRICT);
        }
        throw new CelException("JSON Patch: the patch leaves no object");
    }

    /**
     * Rejects nested objects of the wrong type. Call it after the conversion to JSON, which rejects
     * values too large to check.
     */
    private static void requireTypes(ConstructedObject result) {
        List<String> misplaced = result.typeErrors();
        if (!misplaced.isEmpty()) {
            throw new CelException("type mismatch: " + String.join("\n", misplaced));
        }
    }

    /**
     * Decodes a patched object. As in upstream, unknown fields are always pruned from custom
     * resources and can be rejected only for built-in kinds.
     */
    private static ObjectNode decoded(Kind kind, ObjectNode object, FieldValidation validation) {
        boolean custom = kind.strategy().customSchema() != null;
        try {
            return ObjectDecoder.check(kind, object, custom ? FieldValidation.IGNORE : validation)
                    .object();
        } catch (ApiException e) {
            throw ApiException.internalError(e);
        }
    }

    private static String reason(ApiException rejection) {
        Details details = rejection.status().details();
        return details == null || details.causes().isEmpty()
                ? String.valueOf(rejection.getMessage())
                : details.causes().getFirst().message();
    }
}
