package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.authorization.node.NodeIdentity;
import dev.kaptan.api.engine.authorization.node.PodReferences;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;
import dev.kaptan.plugin.authorization.Authorizer;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Restricts a kubelet to writing its own Node, Lease and Pods, and to requesting tokens for those
 * Pods. <a href="https://kubernetes.io/docs/reference/access-authn-authz/node/">Node
 * authorization</a> decides which resources it may write at all.
 */
public final class NodeRestriction implements ValidatingAdmissionPlugin {

    static final String MIRROR = "kubernetes.io/config.mirror";
    private static final String LEASES = "kube-node-lease";

    private final ServedResources resources;
    private final TokenAudienceRestriction audiences;

    public NodeRestriction(ServedResources resources, Authorizer authorizer, String issuer) {
        this.audiences = new TokenAudienceRestriction(resources, authorizer, issuer);
        this.resources = resources;
    }

    @Override
    public void validate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view);
        String node = NodeIdentity.nodeOf(request.user());
        if (node == null) {
            return;
        }
        require(
                !node.isEmpty(),
                request,
                "could not determine node from user \"%s\"",
                request.user().name());
        Kind kind = request.served().kind();
        switch (kind.group() + "/" + kind.plural()) {
            case "/nodes" -> ownNode(request, node);
            case "/pods" -> pod(request, node);
            case "/bindings" -> throw request.forbidden("nodes cannot bind pods");
            case "/serviceaccounts" -> token(request, node);
            case "/persistentvolumeclaims" ->
                    require(
                            request.subresource().equals("status"),
                            request,
                            "may only update PVC status");
            case "coordination.k8s.io/leases" -> lease(request, node);
            case "storage.k8s.io/csinodes" ->
                    require(
                            name(request).equals(node),
                            request,
                            "can only access CSINode with the same name as the requesting node");
            case "resource.k8s.io/resourceslices" -> slice(request, node);
            case "certificates.k8s.io/podcertificaterequests" ->
                    new PodCertificateRestriction(resources).validate(request, node);
            default -> {}
        }
    }

    /**
     * Restricts a node to its own ResourceSlices. The authorizer cannot check this for create and
     * deletecollection.
     */
    private static void slice(AdmissionAttributes request, String node) {
        var slice =
                switch (request.operation()) {
                    case CREATE, UPDATE -> request.object();
                    case DELETE -> request.oldObject();
                    case CONNECT -> null;
                };
        require(
                slice == null || Json.text(slice, "spec", "nodeName").equals(node),
                request,
                "can only %s ResourceSlice with the same NodeName as the requesting node",
                request.operation() == Operation.DELETE ? "delete" : "create");
    }

    private static void require(
            boolean met, AdmissionAttributes request, String rejection, Object... arguments) {
        if (!met) {
            throw request.forbidden(rejection.formatted(arguments));
        }
    }

    private static String name(AdmissionAttributes request) {
        return request.name().isEmpty() && request.object() != null
                ? MetadataFields.name(request.object())
                : request.name();
    }

    private static void ownNode(AdmissionAttributes request, String node) {
        require(
                name(request).equals(node),
                request,
                "node \"%s\" is not allowed to modify node \"%s\"",
                node,
                name(request));
        if (request.object() == null) {
            return;
        }
        ObjectNode old = request.oldObject() == null ? Json.object() : request.oldObject();
        var labels =
                KubeletLabelPolicy.forbidden(
                        Json.at(old, "metadata", "labels"),
                        Json.at(request.object(), "metadata", "labels"));
        if (request.operation() == Operation.CREATE) {
            require(
                    labels.isEmpty(),
                    request,
                    "node \"%s\" is not allowed to set the following labels: %s",
                    node,
                    String.join(", ", labels));
            return;
        }
        String rejection = "node \"%s\" is not allowed to modify ";
        requireSame(request, old, rejection + "taints", node, "spec", "taints");
        requireSame(
                request, old, rejection + "ownerReferences", node, "metadata", "ownerReferences");
        require(
                labels.isEmpty(),
                request,
                "is not allowed to modify labels: %s",
                String.join(", ", labels));
    }

    /**
     * Rejects a change to the field at {@code path}, such as a Node's taints or owner references.
     */
    private static void requireSame(
            AdmissionAttributes request,
            ObjectNode old,
            String rejection,
            String node,
            String... path) {
        JsonNode before = Json.at(old, path);
        JsonNode after = Json.at(request.requireObject(), path);
        require(
                before.equals(after) || before.isEmpty() && after.isEmpty(),
                request,
                rejection,
                node);
    }

    private void pod(AdmissionAttributes request, String node) {
        switch (request.subresource()) {
            case "" -> podItself(request, node);
            case "status" -> podStatus(request, node);
            case "eviction" ->
                    require(
                            isOn(node, existing(request)),
                            request,
                            "node %s can only evict pods with spec.nodeName set to itself",
                            node);
            default ->
                    throw request.forbidden(
                            "unexpected pod subresource \"%s\", only 'status' and 'eviction' are allowed"
                                    .formatted(request.subresource()));
        }
    }

    private void podItself(AdmissionAttributes request, String node) {
        switch (request.operation()) {
            case CREATE -> mirrorPod(request, request.requireObject(), node);
            case DELETE ->
                    require(
                            isOn(node, existing(request)),
                            request,
                            "node \"%s\" can only delete pods with spec.nodeName set to itself",
                            node);
            case UPDATE ->
                    throw request.forbidden(
                            "unexpected operation \"UPDATE\", node \"%s\" can only create and delete mirror pods"
                                    .formatted(node));
        }
    }

    private static void podStatus(AdmissionAttributes request, String node) {
        ObjectNode old = request.oldObject() == null ? Json.object() : request.oldObject();
        require(
                isOn(node, old),
                request,
                "node \"%s\" can only update pod status for pods with spec.nodeName set to itself",
                node);
        String rejection = "node \"%s\" cannot update ";
        requireSame(
                request, old, rejection + "labels through pod status", node, "metadata", "labels");
        // Rejects changes to the fields that determine which ResourceClaims the node may read
        // (CVE-2025-4563). The messages are upstream's.
        requireSame(
                request,
                old,
                rejection + "resource claim statues",
                node,
                "status",
                "resourceClaimStatuses");
        requireSame(
                request,
                old,
                rejection + "extended resource claim status",
                node,
                "status",
                "extendedResourceClaimStatus");
        requireSame(
                request,
                old,
                rejection + "node allocatable resource claim statuses",
                node,
                "status",
                "nodeAllocatableResourceClaimStatuses");
    }

    private static boolean isOn(String node, ObjectNode pod) {
        return Json.text(pod, "spec", "nodeName").equals(node);
    }

    private ObjectNode existing(AdmissionAttributes request) {
        return request.oldObject() == null
                ? stored("pods", request.namespace(), request.name())
                : request.oldObject();
    }

    private ObjectNode stored(String plural, String namespace, String name) {
        ServedResource resource = resources.require("", "v1", plural);
        StoredObject stored = resource.read(resource.key(namespace, name));
        if (stored == null) {
            throw ApiException.notFound("", plural, name);
        }
        return stored.object();
    }

    /**
     * Allows a kubelet to create only mirror Pods on its own node that reference no API objects.
     */
    private void mirrorPod(AdmissionAttributes request, ObjectNode pod, String node) {
        require(
                Json.at(pod, "metadata", "annotations").has(MIRROR),
                request,
                "pod does not have \"%s\" annotation, node \"%s\" can only create mirror pods",
                MIRROR,
                node);
        String only = "node \"%s\" can only create pods with ";
        require(isOn(node, pod), request, only + "spec.nodeName set to itself", node);
        List<ObjectNode> owners = Json.objectsAt(pod, "metadata", "ownerReferences");
        String owner = only + "an owner reference set to itself";
        require(owners.size() == 1, request, owner, node);
        owner(request, owners.getFirst(), node, only);
        String none = "node \"%s\" can not create pods that reference ";
        var references = PodReferences.of(pod);
        require(references.serviceAccount().isEmpty(), request, none + "a service account", node);
        require(references.secrets().isEmpty(), request, none + "secrets", node);
        require(references.configMaps().isEmpty(), request, none + "configmaps", node);
        require(references.claims().isEmpty(), request, none + "persistentvolumeclaims", node);
        require(references.deviceClaims().isEmpty(), request, none + "resourceclaims", node);
        JsonNode volumes = Json.at(pod, "spec", "volumes");
        require(
                volumes.findValue("clusterTrustBundle") == null,
                request,
                none + "clustertrustbundles",
                node);
        require(
                volumes.findValue("podCertificate") == null,
                request,
                none + "podcertificates",
                node);
    }

    private void owner(AdmissionAttributes request, ObjectNode owner, String node, String only) {
        boolean own =
                Json.text(owner, "apiVersion").equals("v1")
                        && Json.text(owner, "kind").equals("Node")
                        && Json.text(owner, "name").equals(node);
        require(own, request, only + "an owner reference set to itself", node);
        require(
                owner.path("controller").asBoolean(false),
                request,
                only + "a controller owner reference set to itself",
                node);
        require(
                !owner.path("blockOwnerDeletion").asBoolean(false),
                request,
                "node \"%s\" must not set blockOwnerDeletion on an owner reference",
                node);
        String uid = MetadataFields.uid(stored("nodes", "", node));
        require(
                Json.text(owner, "uid").equals(uid),
                request,
                "node %s UID mismatch: expected %s got %s",
                node,
                Json.text(owner, "uid"),
                uid);
    }

    private void token(AdmissionAttributes request, String node) {
        if (!request.subresource().equals("token")) {
            return;
        }
        JsonNode bound = Json.at(request.requireObject(), "spec", "boundObjectRef");
        String name = bound.path("name").asString("");
        String uid = bound.path("uid").asString("");
        boolean toPod =
                bound.path("apiVersion").asString("").equals("v1")
                        && bound.path("kind").asString("").equals("Pod")
                        && !name.isEmpty();
        require(toPod, request, "node requested token not bound to a pod");
        require(!uid.isEmpty(), request, "node requested token with a pod binding without a uid");
        ObjectNode pod = stored("pods", request.namespace(), name);
        require(
                uid.equals(MetadataFields.uid(pod)),
                request,
                "the UID in the bound object reference (%s) does not match the UID in record. The"
                        + " object might have been deleted and then recreated",
                uid);
        require(
                isOn(node, pod),
                request,
                "node requested token bound to a pod scheduled on a different node");
        audiences.validate(request, pod);
    }

    private static void lease(AdmissionAttributes request, String node) {
        require(
                request.namespace().equals(LEASES),
                request,
                "can only access leases in the \"%s\" system namespace",
                LEASES);
        require(
                name(request).equals(node),
                request,
                "can only access node lease with the same name as the requesting node");
    }
}
