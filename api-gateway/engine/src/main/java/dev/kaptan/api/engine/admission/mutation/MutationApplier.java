package dev.kaptan.api.engine.admission.mutation;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.admission.match.AdmissionMatchContext;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.apply.ApplyVersionConverter.TypedObject;
import dev.kaptan.api.model.kind.ObjectValidation;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Replaces the object under admission with the result of a mutating webhook or policy. */
public final class MutationApplier {

    /** Server-managed metadata fields, which mutations cannot change. */
    private static final List<String> SYSTEM_FIELDS =
            List.of(
                    "uid",
                    "resourceVersion",
                    "generation",
                    "creationTimestamp",
                    "deletionTimestamp",
                    "deletionGracePeriodSeconds",
                    "managedFields");

    private MutationApplier() {}

    /**
     * Replaces the request's object with the mutated one.
     *
     * @param mutated the whole mutated object in {@code version}; the caller must not use it
     *     afterwards
     * @return whether the object changed
     * @throws ApiException BadRequest if the mutation changes the object's identity
     */
    public static boolean replace(
            ObjectNode mutated, AdmissionMatchContext matchContext, ServedResource version) {
        AdmissionAttributes request = matchContext.request();
        ObjectNode object = request.requireObject();
        ObjectNode patched = served(mutated, request, version);
        keepSystemFields(patched, object);
        requireSameIdentity(patched, request);
        ObjectValidation.applyDefaults(matchContext.kind(request.served()), patched);
        if (patched.equals(object)) {
            return false;
        }
        object.removeAll();
        object.setAll(patched);
        return true;
    }

    private static ObjectNode served(
            ObjectNode patched, AdmissionAttributes request, ServedResource version) {
        ServedResource desired = request.served();
        if (desired == version || request.subresourceKind() != null) {
            return patched;
        }
        TypedObject converted = desired.convert(patched, desired.kind().apiVersion());
        if (converted == null) {
            throw ApiException.internalError(
                    new IllegalStateException(
                            "unable to convert to " + desired.kind().apiVersion()));
        }
        return converted.object();
    }

    private static void keepSystemFields(ObjectNode patched, ObjectNode object) {
        ObjectNode metadata = MetadataFields.of(patched);
        for (String field : SYSTEM_FIELDS) {
            JsonNode value = MetadataFields.of(object).get(field);
            if (value == null) {
                metadata.remove(field);
            } else {
                metadata.set(field, value);
            }
        }
    }

    /** Rejects a mutation that changes the namespace or renames an existing object. */
    private static void requireSameIdentity(ObjectNode patched, AdmissionAttributes request) {
        boolean renamed =
                request.oldObject() != null && !MetadataFields.name(patched).equals(request.name());
        if (renamed
                || !MetadataFields.namespace(patched)
                        .equals(MetadataFields.namespace(request.requireObject()))) {
            throw ApiException.badRequest(
                    renamed
                            ? "the name of the object (%s) does not match the name on the URL (%s)"
                                    .formatted(MetadataFields.name(patched), request.name())
                            : "the namespace of the provided object does not match the namespace"
                                    + " sent on the request");
        }
    }
}
