package dev.kaptan.api.engine.mutation;

import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.match.Subject;
import dev.kaptan.api.engine.object.Meta;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.model.apply.Versions.Versioned;
import dev.kaptan.api.model.kind.ObjectRules;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Puts what a webhook or a policy made of an object in its place. */
public final class ObjectChange {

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

    private ObjectChange() {}

    /**
     * @param made the whole object in {@code version}; not to be used any more
     * @return whether it differs from what was there
     * @throws ApiException BadRequest where the object would be another one
     */
    public static boolean replace(ObjectNode made, Subject subject, Resource version) {
        AdmissionRequest request = subject.request();
        ObjectNode object = request.requireObject();
        ObjectNode patched = served(made, request, version);
        keepSystemFields(patched, object);
        requirePlace(patched, request);
        ObjectRules.applyDefaults(subject.kind(request.resource()), patched);
        if (patched.equals(object)) {
            return false;
        }
        object.removeAll();
        object.setAll(patched);
        return true;
    }

    private static ObjectNode served(
            ObjectNode patched, AdmissionRequest request, Resource version) {
        Resource wanted = request.resource();
        if (wanted == version || request.subresourceKind() != null) {
            return patched;
        }
        Versioned converted = wanted.convert(patched, wanted.kind().apiVersion());
        if (converted == null) {
            throw ApiException.internalError(
                    new IllegalStateException(
                            "unable to convert to " + wanted.kind().apiVersion()));
        }
        return converted.object();
    }

    private static void keepSystemFields(ObjectNode patched, ObjectNode object) {
        ObjectNode metadata = Meta.of(patched);
        for (String field : SYSTEM_FIELDS) {
            JsonNode value = Meta.of(object).get(field);
            if (value == null) {
                metadata.remove(field);
            } else {
                metadata.set(field, value);
            }
        }
    }

    /** An object stays where its client put it; only a new one may get another name. */
    private static void requirePlace(ObjectNode patched, AdmissionRequest request) {
        boolean renamed = request.old() != null && !Meta.name(patched).equals(request.name());
        if (renamed || !Meta.namespace(patched).equals(Meta.namespace(request.requireObject()))) {
            throw ApiException.badRequest(
                    renamed
                            ? "the name of the object (%s) does not match the name on the URL (%s)"
                                    .formatted(Meta.name(patched), request.name())
                            : "the namespace of the provided object does not match the namespace"
                                    + " sent on the request");
        }
    }
}
