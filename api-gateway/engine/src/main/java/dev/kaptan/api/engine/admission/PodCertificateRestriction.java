package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The part of {@link NodeRestriction} that lets a kubelet request certificates only for its own
 * Pods, with their true identities.
 */
record PodCertificateRestriction(ServedResources resources) {

    void validate(AdmissionAttributes request, String node) {
        if (request.operation() != Operation.CREATE) {
            throw request.forbidden("unexpected operation " + request.operation());
        }
        JsonNode spec = request.requireObject().path("spec");
        if (!Json.text(spec, "nodeName").equals(node)) {
            throw request.forbidden(
                    "PodCertificateRequest.Spec.NodeName=\"%s\", which is not the requesting node \"%s\""
                            .formatted(Json.text(spec, "nodeName"), node));
        }
        requireCurrent(request, "nodes", "node");
        validatePod(request, requireCurrent(request, "pods", "pod"), node);
        requireCurrent(request, "serviceaccounts", "serviceAccount");
    }

    private static void validatePod(AdmissionAttributes request, ObjectNode pod, String node) {
        JsonNode spec = request.requireObject().path("spec");
        String name = "\"" + request.namespace() + "/" + MetadataFields.name(pod) + "\"";
        if (!Json.text(pod, "spec", "nodeName").equals(node)) {
            throw request.forbidden(
                    "pod %s is not running on node \"%s\" named in the PodCertificateRequest"
                            .formatted(name, node));
        }
        if (Json.at(pod, "metadata", "annotations").has(NodeRestriction.MIRROR)) {
            throw request.forbidden("pod " + name + " is a mirror pod");
        }
        if (!Json.text(spec, "serviceAccountName")
                .equals(Json.text(pod, "spec", "serviceAccountName"))) {
            throw request.forbidden(
                    "PodCertificateRequest for pod %s contains a serviceAccountName that differs from the running pod"
                            .formatted(name));
        }
        if (pod.path("spec").path("volumes").findValues("podCertificate").stream()
                .noneMatch(source -> source.path("signerName").equals(spec.path("signerName")))) {
            throw request.forbidden(
                    "pod %s does not mount a podCertificate of signer \"%s\""
                            .formatted(name, Json.text(spec, "signerName")));
        }
    }

    /** Returns the object that the fields {@code PREFIXName} and {@code PREFIXUID} identify. */
    private ObjectNode requireCurrent(AdmissionAttributes request, String plural, String prefix) {
        String name = Json.text(request.requireObject(), "spec", prefix + "Name");
        String uid = Json.text(request.requireObject(), "spec", prefix + "UID");
        ServedResource resource = resources.require("", "v1", plural);
        StoredObject stored = resource.read(resource.key(request.namespace(), name));
        if (stored == null || !MetadataFields.uid(stored.object()).equals(uid)) {
            throw request.forbidden(
                    "PodCertificateRequest names %s \"%s\" with UID \"%s\", which does not exist"
                            .formatted(prefix, name, uid));
        }
        return stored.object();
    }
}
