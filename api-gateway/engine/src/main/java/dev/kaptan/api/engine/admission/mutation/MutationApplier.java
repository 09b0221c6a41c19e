package dev.kaptan.api.engine.admission.mutation;

import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.admission.match.AdmissionMatchContext;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.apply.ApplyVersionConverter.TypedObject;
import dev.kaptan.api.model.kind.ObjectValidation;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Puts what a webhook or a policy made of an object in its place. */
public final class MutationApplier {

    /** What is the server's own, whatever others say. */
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
     * @param made the whole object in {@code version}; not to be used any more
     * @return whether it differs from what was there
     * @throws ApiException BadRequest where the object would be another one
     */
    public static boolean replace(ObjectNode made, AdmissionMatchContext subject, ServedResource version) {
        AdmissionRequest request = subject.request();
        ObjectNode object = request.requireObject();
        ObjectNode patched = served(made, request, version);
        keepSystemFields(patched, object);
        requirePlace(patched, request);
        ObjectValidation.applyDefaults(subject.kind(request.resource()), patched);
        if (patched.equals(object)) {
            return false;
        }
        object.removeAll();
        object.setAll(patched);
        return true;
    }

    private static ObjectNode served(
            ObjectNode patched, AdmissionRequest request, ServedResource version) {
        ServedResource wanted = request.resource();
        if (wanted == version || request.subresourceKind() != null) {
            return patched;
        }
        TypedObject converted = wanted.convert(patched, wanted.kind().apiVersion());
        if (converted == null) {
            throw ApiException.internalError(
                    new IllegalStateException(
                            "unable to convert to " + wanted.kind().apiVersion()));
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

    /** An object stays where its client put it; only a new one may get another name. */
    private static void requirePlace(ObjectNode patched, AdmissionRequest request) {
        boolean renamed = request.old() != null && !MetadataFields.name(patched).equals(request.name());
        if (renamed || !MetadataFields.namespace(patched).equals(MetadataFields.namespace(request.requireObject()))) {
            throw ApiException.badRequest(
                    renamed
                            ? "the name of the object (%s) does not match the name on the URL (%s)"
                                    .formatted(MetadataFields.name(patched), request.name())
                            : "the namespace of the provided object does not match the namespace"
                                    + " sent on the request");
        }
    }
}
