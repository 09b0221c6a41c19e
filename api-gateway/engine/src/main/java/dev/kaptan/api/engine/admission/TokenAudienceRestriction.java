package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.authorization.node.PodReferences;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.RequestInfo;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.stream.Stream;

/**
 * The part of {@link NodeRestriction} that lets a kubelet request a token only for an audience that
 * the Pod's volumes or their CSI drivers name, or for which it has a permission (KEP-4412).
 *
 * @param issuer the audience that a request without one has got before admission
 */
record TokenAudienceRestriction(ServedResources resources, Authorizer authorizer, String issuer) {

    void validate(AdmissionAttributes request, ObjectNode pod) {
        List<String> audiences =
                Json.strings(Json.at(request.requireObject(), "spec", "audiences"));
        if (audiences.size() > 1) {
            throw request.forbidden("node may only request 0 or 1 audiences");
        }
        String audience = audiences.isEmpty() ? issuer : audiences.getFirst();
        if (tokens(request.namespace(), pod)
                        .map(token -> Json.text(token, "audience"))
                        .noneMatch(named -> audience.equals(named.isEmpty() ? issuer : named))
                && !isPermitted(request, audience)) {
            throw request.forbidden(
                    "%s is not authorized to request tokens for audience \"%s\""
                            .formatted(request.user().name(), audience));
        }
    }

    /** Returns the Pod's token projections, and then the token requests of its CSI drivers. */
    private Stream<ObjectNode> tokens(String namespace, ObjectNode pod) {
        List<ObjectNode> volumes = Json.objectsAt(pod, "spec", "volumes");
        Stream<ObjectNode> projected =
                volumes.stream()
                        .flatMap(volume -> Json.objectsAt(volume, "projected", "sources").stream())
                        .flatMap(source ->
                                Stream.ofNullable(Json.objectAt(source, "serviceAccountToken")));
        Stream<JsonNode> claimed =
                PodReferences.of(pod).claims().stream()
                        .map(claim -> spec("", "persistentvolumeclaims", namespace, claim))
                        .map(claim ->
                                spec("", "persistentvolumes", "", Json.text(claim, "volumeName")));
        return Stream.concat(
                projected,
                Stream.concat(volumes.stream(), claimed)
                        .map(volume ->
                                spec(
                                        "storage.k8s.io",
                                        "csidrivers",
                                        "",
                                        Json.text(volume, "csi", "driver")))
                        .flatMap(driver -> Json.objectsAt(driver, "tokenRequests").stream()));
    }

    private JsonNode spec(String group, String plural, String namespace, String name) {
        ServedResource resource = resources.require(group, "v1", plural);
        StoredObject stored = name.isEmpty() ? null : resource.read(resource.key(namespace, name));
        return stored == null ? MissingNode.getInstance() : stored.object().path("spec");
    }

    private boolean isPermitted(AdmissionAttributes request, String audience) {
        var access =
                new RequestInfo(
                        true,
                        "request-serviceaccounts-token-audience",
                        "",
                        "",
                        "v1",
                        request.namespace(),
                        audience,
                        "",
                        request.name());
        return authorizer.authorize(request.user(), access) instanceof Authorizer.Decision.Allowed;
    }
}
