package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.model.apply.AdmissionPolicyMerge;
import dev.kaptan.api.model.decode.FieldValidation;
import dev.kaptan.api.model.decode.ObjectDecoder;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.patch.JsonPatch;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status.Details;
import dev.kaptan.cel.schema.CelJsonConverter;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.ConstructedObject;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Carries out what the expression of a mutation made, in upstream's words where it fails. */
final class PolicyPatchApplier {

    private PolicyPatchApplier() {}

    /**
     * Merges an {@code Object} as server-side apply does.
     *
     * @param before of {@code kind}; stays as it is
     * @throws CelException where it does not fit
     */
    static ObjectNode applied(Object made, ObjectNode before, Kind kind) {
        var config = (ObjectNode) CelJsonConverter.of(made);
        requireTypes((ConstructedObject) made);
        config.set("apiVersion", before.path("apiVersion"));
        config.set("kind", before.path("kind"));
        try {
            ObjectNode merged = AdmissionPolicyMerge.of(before, config, kind.schema());
            return decoded(kind, merged.deepCopy(), FieldValidation.IGNORE);
        } catch (IllegalArgumentException e) {
            throw new CelException("error applying patch: " + e.getMessage());
        }
    }

    /**
     * Carries out a list of {@code JSONPatch}; none where one of their tests fails.
     *
     * @param before stays as it is
     * @throws CelException where they cannot be carried out
     * @throws ApiException InternalError where they leave no object of the kind
     */
    static ObjectNode patched(Object made, ObjectNode before, Kind kind) {
        JsonNode patch = CelJsonConverter.of(made);
        for (Object each : (List<?>) made) {
            if (((ConstructedObject) each).field("value") instanceof ConstructedObject value) {
                requireTypes(value);
            }
        }
        JsonNode after;
        try {
            after = JsonPatch.applyIfTestsHold(before, patch);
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

    /** To be called for what has a form in JSON: larger values would take too long. */
    private static void requireTypes(ConstructedObject made) {
        List<String> misplaced = made.misplacedTypes();
        if (!misplaced.isEmpty()) {
            throw new CelException("type mismatch: " + String.join("\n", misplaced));
        }
    }

    /** Custom objects lose unknown fields, as upstream refuses only those of its own kinds. */
    private static ObjectNode decoded(Kind kind, ObjectNode object, FieldValidation validation) {
        boolean custom = kind.strategy().customSchema() != null;
        try {
            return ObjectDecoder.check(kind, object, custom ? FieldValidation.IGNORE : validation)
                    .object();
        } catch (ApiException e) {
            throw ApiException.internalError(e);
        }
    }

    private static String reason(ApiException refusal) {
        Details details = refusal.status().details();
        return details == null || details.causes().isEmpty()
                ? String.valueOf(refusal.getMessage())
                : details.causes().getFirst().message();
    }
}
