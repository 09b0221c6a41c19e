package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.Authorizer.Decision;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Upstream's <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#ownerreferencespermissionenforcement">OwnerReferencesPermissionEnforcement</a>.
 * Changing an object's owners requires permission to delete the object. Setting {@code
 * blockOwnerDeletion} requires permission to set finalizers on the owner. Disabled by default, as
 * in upstream.
 */
public final class OwnerReferencesPermissionEnforcement implements ValidatingAdmissionPlugin {

    private final ResourceRegistry registry;
    private final Authorizer authorizer;

    public OwnerReferencesPermissionEnforcement(ResourceRegistry registry, Authorizer authorizer) {
        this.registry = registry;
        this.authorizer = authorizer;
    }

    @Override
    public String name() {
        return "OwnerReferencesPermissionEnforcement";
    }

    @Override
    public void validate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view);
        ObjectNode object = request.object();
        if (object == null || isPodStatus(request)) {
            return;
        }
        List<JsonNode> owners = owners(object);
        List<JsonNode> before = owners(request.oldObject());
        if (owners.equals(before)) {
            return;
        }
        if (request.operation() != Operation.CREATE) {
            require(
                    request,
                    deletion(request),
                    "cannot set an ownerRef on a resource you can't delete");
        }
        List<JsonNode> blocking = newlyBlocking(owners, before);
        if (!blocking.isEmpty() && !isAllowed(request, finalizers("*", "*", "*", "", "*"))) {
            blocking.forEach(owner -> requireFinalizers(request, owner));
        }
    }

    /** Returns whether this is a Pod status update, which cannot change owner references. */
    private static boolean isPodStatus(AdmissionAttributes request) {
        Kind kind = request.served().kind();
        return kind.group().isEmpty()
                && kind.plural().equals("pods")
                && request.subresource().equals("status");
    }

    private static List<JsonNode> owners(@Nullable ObjectNode object) {
        return object == null
                ? List.of()
                : Json.at(object, "metadata", "ownerReferences").valueStream().toList();
    }

    private static List<JsonNode> newlyBlocking(List<JsonNode> owners, List<JsonNode> before) {
        Set<String> known = new HashSet<>();
        before.stream()
                .filter(OwnerReferencesPermissionEnforcement::blocks)
                .forEach(each -> known.add(uid(each)));
        return owners.stream().filter(each -> blocks(each) && !known.contains(uid(each))).toList();
    }

    private static boolean blocks(JsonNode owner) {
        return owner.path("blockOwnerDeletion").asBoolean(false);
    }

    private static String uid(JsonNode owner) {
        return owner.path("uid").asString("");
    }

    private void requireFinalizers(AdmissionAttributes request, JsonNode owner) {
        String apiVersion = owner.path("apiVersion").asString("");
        String name = owner.path("kind").asString("");
        Kind kind = registry.current().kinds().byApiVersion(apiVersion, name);
        if (kind == null || kind.plural().isEmpty()) {
            throw request.forbidden(
                    "cannot set blockOwnerDeletion in this case because cannot find RESTMapping for APIVersion %s Kind %s: no matches for kind \"%s\" in version \"%s\""
                            .formatted(apiVersion, name, name, apiVersion));
        }
        require(
                request,
                finalizers(
                        kind.group(),
                        kind.version(),
                        kind.plural(),
                        kind.namespaced() ? request.namespace() : "",
                        owner.path("name").asString("")),
                "cannot set blockOwnerDeletion if an ownerReference refers to a resource you can't"
                        + " set finalizers on");
    }

    private static RequestInfo finalizers(
            String group, String version, String plural, String namespace, String name) {
        return new RequestInfo(
                true, "update", "", group, version, namespace, plural, "finalizers", name);
    }

    private static RequestInfo deletion(AdmissionAttributes request) {
        Kind kind = request.served().kind();
        return new RequestInfo(
                true,
                "delete",
                "",
                kind.group(),
                kind.version(),
                request.namespace(),
                kind.plural(),
                request.subresource(),
                request.name());
    }

    private boolean isAllowed(AdmissionAttributes request, RequestInfo requested) {
        return authorizer.authorize(request.user(), requested) instanceof Decision.Allowed;
    }

    /**
     * Rejects the request unless the user has the permission. The message ends in {@code <nil>} to
     * match upstream, which prints the authorizer's error there.
     */
    private void require(AdmissionAttributes request, RequestInfo requested, String rejection) {
        Decision decision = authorizer.authorize(request.user(), requested);
        if (!(decision instanceof Decision.Allowed)) {
            throw request.forbidden(rejection + ": " + decision.reason() + ", <nil>");
        }
    }
}
