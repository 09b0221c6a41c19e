package dev.kaptan.api.engine.authorization.node;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Allows a kubelet to read the objects that its Pods use and to write its node's own objects (<a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/node/">node authorization</a>). The
 * {@code NodeRestriction} admission plugin checks the content of those writes.
 */
public final class NodeAuthorizer implements Authorizer {

    private static final Set<String> READS = Set.of("get", "list", "watch");
    private static final Set<String> LEASE_VERBS =
            Set.of("get", "create", "update", "patch", "delete");
    private static final Decision ALLOWED = new Decision.Allowed("");

    private final PodsOnNode pods;
    private final VolumesOnNode volumes;
    private final NodeResourceSlices slices;
    private final @Nullable ServedResource certificateRequests;
    private final Predicate<RequestInfo> general;

    /**
     * Creates the authorizer.
     *
     * @param general tests a request against the static rules for all kubelets; used when no
     *     resource-specific rule applies
     */
    public NodeAuthorizer(ServedResources resources, Predicate<RequestInfo> general) {
        this.pods = new PodsOnNode(resources);
        this.volumes = new VolumesOnNode(resources, pods);
        this.slices = new NodeResourceSlices(resources);
        this.certificateRequests =
                resources.find("certificates.k8s.io", "v1", "podcertificaterequests");
        this.general = general;
    }

    @Override
    public Decision authorize(User user, RequestInfo request) {
        String node = NodeIdentity.nodeOf(user);
        if (node == null) {
            return noOpinion("");
        }
        if (node.isEmpty()) {
            return noOpinion("unknown node for user \"" + user.name() + "\"");
        }
        return request.resourceRequest() ? resource(node, request) : noOpinion("");
    }

    private static Decision noOpinion(String reason) {
        return new Decision.NoOpinion(reason);
    }

    private static Decision allowIf(boolean allowed, String otherwise) {
        return allowed ? ALLOWED : noOpinion(otherwise);
    }

    private Decision resource(String node, RequestInfo request) {
        return switch (request.apiGroup() + "/" + request.resource()) {
            case "/secrets" -> secret(node, request);
            case "/configmaps" ->
                    read(node, request, pod -> pod.configMaps().contains(request.name()));
            case "/persistentvolumeclaims" -> claim(node, request);
            case "/persistentvolumes" ->
                    getOnly(node, request, volumes.usedOn(node, request.name()));
            case "storage.k8s.io/volumeattachments" ->
                    getOnly(node, request, volumes.attachedTo(node, request.name()));
            case "resource.k8s.io/resourceclaims" -> deviceClaim(node, request);
            case "resource.k8s.io/resourceslices" -> slice(node, request);
            case "certificates.k8s.io/podcertificaterequests" -> certificateRequest(node, request);
            case "/serviceaccounts" -> account(node, request);
            case "/pods" -> pod(node, request);
            case "/nodes" -> node(node, request);
            case "coordination.k8s.io/leases" -> lease(node, request);
            case "storage.k8s.io/csinodes" -> csiNode(node, request);
            default -> allowIf(general.test(request), "");
        };
    }

    private Decision read(String node, RequestInfo request, Predicate<PodReferences> uses) {
        if (!READS.contains(request.verb()) || !request.subresource().isEmpty()) {
            return noOpinion("can only read resources of this type");
        }
        if (request.namespace().isEmpty()) {
            return noOpinion("can only read namespaced object of this type");
        }
        return request.name().isEmpty()
                ? noOpinion("No Object name found")
                : allowIfRelated(node, pods.anyUses(node, request.namespace(), uses));
    }

    /**
     * Authorizes reading a Secret that a Pod on the node references, or that its volume's CSI
     * driver needs.
     */
    private Decision secret(String node, RequestInfo request) {
        var direct = read(node, request, pod -> pod.secrets().contains(request.name()));
        return direct instanceof Decision.Allowed
                        || !READS.contains(request.verb())
                        || request.name().isEmpty()
                        || !request.subresource().isEmpty()
                        || !volumes.name(node, request.namespace(), request.name())
                ? direct
                : ALLOWED;
    }

    private static Decision allowIfRelated(String node, boolean related) {
        return allowIf(
                related, "no relationship found between node '" + node + "' and this object");
    }

    /** Whether a Pod on the node uses the object that the request names. */
    private boolean isUsedByPod(String node, RequestInfo request, Predicate<PodReferences> uses) {
        return !request.name().isEmpty() && pods.anyUses(node, request.namespace(), uses);
    }

    private Decision claim(String node, RequestInfo request) {
        boolean used = isUsedByPod(node, request, pod -> pod.claims().contains(request.name()));
        if (!request.subresource().equals("status")) {
            return getOnly(node, request, used);
        }
        return Set.of("update", "patch").contains(request.verb())
                ? allowIfRelated(node, used)
                : noOpinion("can only get/update/patch this type");
    }

    private Decision deviceClaim(String node, RequestInfo request) {
        boolean used =
                isUsedByPod(node, request, pod -> pod.deviceClaims().contains(request.name()));
        return getOnly(node, request, used);
    }

    /**
     * Authorizes access to the node's own ResourceSlices. Every create is allowed here, because
     * {@code NodeRestriction} checks the node name.
     */
    private Decision slice(String node, RequestInfo request) {
        if (!request.subresource().isEmpty()) {
            return noOpinion("cannot authorize ResourceSlice subresources");
        }
        return switch (request.verb()) {
            case "create" -> ALLOWED;
            case "get", "update", "patch", "delete" ->
                    request.name().isEmpty()
                            ? noOpinion("No Object name found")
                            : allowIfRelated(node, slices.has(node, request.name()));
            case "watch", "list", "deletecollection" ->
                    allowIf(
                            selectsNode(request, node),
                            "can only list/watch/deletecollection resourceslices with nodeName"
                                    + " field selector");
            default ->
                    noOpinion(
                            "only the following verbs are allowed for a ResourceSlice: get, watch,"
                                    + " list, create, update, patch, delete, deletecollection");
        };
    }

    /**
     * Every create is allowed here, because {@code NodeRestriction} checks the Pod and the node.
     */
    private Decision certificateRequest(String node, RequestInfo request) {
        if (!request.subresource().isEmpty()) {
            return noOpinion(
                    "nodes may not access the status subresource of PodCertificateRequests");
        }
        return switch (request.verb()) {
            case "create" -> ALLOWED;
            case "get" -> allowIfRelated(node, isCertificateRequestOf(node, request));
            case "list", "watch" ->
                    allowIf(
                            selectsNode(request, node),
                            "can only list/watch podcertificaterequests with nodeName field"
                                    + " selector");
            default -> noOpinion("nodes may not " + request.verb() + " podcertificaterequests");
        };
    }

    private boolean isCertificateRequestOf(String node, RequestInfo request) {
        var stored =
                certificateRequests == null
                        ? null
                        : certificateRequests.read(
                                certificateRequests.key(request.namespace(), request.name()));
        return stored != null && Json.text(stored.object(), "spec", "nodeName").equals(node);
    }

    private static Decision getOnly(String node, RequestInfo request, boolean used) {
        if (!request.verb().equals("get")) {
            return noOpinion("can only get individual resources of this type");
        }
        return request.subresource().isEmpty()
                ? allowIfRelated(node, used)
                : noOpinion("cannot get subresource");
    }

    private Decision account(String node, RequestInfo request) {
        boolean used =
                isUsedByPod(node, request, pod -> pod.serviceAccount().equals(request.name()));
        if (request.subresource().isEmpty()) {
            return getOnly(node, request, used);
        }
        return request.subresource().equals("token") && request.verb().equals("create")
                ? allowIfRelated(node, used)
                : noOpinion("can only create tokens for individual service accounts");
    }

    private Decision pod(String node, RequestInfo request) {
        if (request.subresource().isEmpty() && READS.contains(request.verb())) {
            return request.verb().equals("get")
                    ? allowIfRelated(node, pods.has(node, request.namespace(), request.name()))
                    : allowIf(
                            selectsNode(request, node),
                            "can only list/watch pods with spec.nodeName field selector");
        }
        return allowIf(general.test(request), "");
    }

    private Decision node(String node, RequestInfo request) {
        if (!request.subresource().isEmpty() || !READS.contains(request.verb())) {
            return allowIf(general.test(request), "");
        }
        String requested = request.name().isEmpty() ? "all nodes" : "'" + request.name() + "'";
        return allowIf(
                request.name().equals(node),
                "node '%s' cannot read %s, only its own Node object".formatted(node, requested));
    }

    private static Decision lease(String node, RequestInfo request) {
        if (!LEASE_VERBS.contains(request.verb())) {
            return noOpinion("can only get, create, update, patch, or delete a node lease");
        }
        if (!request.namespace().equals("kube-node-lease")) {
            return noOpinion("can only access leases in the \"kube-node-lease\" system namespace");
        }
        return allowIf(
                request.verb().equals("create") || request.name().equals(node),
                "can only access node lease with the same name as the requesting node");
    }

    private static Decision csiNode(String node, RequestInfo request) {
        if (!LEASE_VERBS.contains(request.verb()) || !request.subresource().isEmpty()) {
            return noOpinion("can only get, create, update, patch, or delete a CSINode");
        }
        return allowIf(
                request.verb().equals("create") || request.name().equals(node),
                "can only access CSINode with the same name as the requesting node");
    }

    /**
     * Returns whether the request's field selector requires {@code spec.nodeName} to be this Node.
     */
    private static boolean selectsNode(RequestInfo request, String node) {
        return Arrays.stream(request.fieldSelector().split(",", -1))
                .map(String::strip)
                .anyMatch(term ->
                        term.equals("spec.nodeName=" + node)
                                || term.equals("spec.nodeName==" + node));
    }
}
