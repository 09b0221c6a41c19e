package dev.kaptan.api.engine.rest.review;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.release.ReleaseMessages;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.plugin.authorization.RequestInfo;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * The attributes that an access review checks.
 *
 * @param ignored the selectors that could not be parsed, for {@code evaluationError}
 */
record AccessAttributes(RequestInfo request, List<String> ignored) {
    /** The server ignores the other metadata of a review. */
    private static final List<String> CLIENT_METADATA =
            List.of(
                    "name",
                    "generateName",
                    "labels",
                    "annotations",
                    "finalizers",
                    "ownerReferences");

    /**
     * Validates a review and parses its spec.
     *
     * @param kind the review's kind; all but self reviews must name a user or group
     * @param namespace the review's namespace; empty if it has none
     * @throws ApiException Invalid, with upstream's message
     */
    static AccessAttributes of(
            ObjectNode review, String kind, String namespace, KubernetesRelease release) {
        ObjectNode spec = Json.ensureObject(review, "spec");
        Field root = Field.of(review);
        check(root, kind);
        if (kind.startsWith("Local")) {
            checkLocal(root.get("spec"), namespace);
        }
        if (root.hasErrors()) {
            throw ApiException.invalid(
                    "authorization.k8s.io",
                    "",
                    "",
                    ReleaseMessages.causes(release, kind, root.causes()));
        }
        return spec.path("resourceAttributes").isObject()
                ? resource(spec.path("resourceAttributes"))
                : path(spec.path("nonResourceAttributes"));
    }

    private static void check(Field review, String kind) {
        Field spec = review.get("spec");
        Field resource = spec.get("resourceAttributes");
        Field path = shown(spec);
        path.reportedAt(spec)
                .invalidIf(
                        resource.isObject() == path.isObject(),
                        "exactly one of nonResourceAttributes or resourceAttributes must be"
                                + " specified");
        Field metadata = review.get("metadata");
        metadata.invalidIf(
                CLIENT_METADATA.stream().anyMatch(metadata::has),
                kind.startsWith("Local") ? "must be empty except for namespace" : "must be empty");
        Field user = spec.get("user").or("");
        user.invalidIf(
                !kind.startsWith("Self") && user.isEmpty() && spec.get("groups").isEmpty(),
                "at least one of user or group must be specified");
        SelectorAttributes.check(resource);
    }

    private static void checkLocal(Field spec, String namespace) {
        Field own = spec.get("resourceAttributes", "namespace").or("");
        own.invalidIf(
                spec.has("resourceAttributes") && !own.is(namespace),
                "must match metadata.namespace");
        shown(spec)
                .invalidIf(spec.has("nonResourceAttributes"), "disallowed on this kind of request");
    }

    private static Field shown(Field spec) {
        Field path = spec.get("nonResourceAttributes");
        return path.isObject()
                ? path.with(
                        Json.object()
                                .put("Path", path.get("path").text())
                                .put("Verb", path.get("verb").text()))
                : path;
    }

    private static AccessAttributes path(JsonNode path) {
        var request =
                new RequestInfo(
                        false,
                        Json.text(path, "verb"),
                        Json.text(path, "path"),
                        "",
                        "",
                        "",
                        "",
                        "",
                        "");
        return new AccessAttributes(request, List.of());
    }

    private static AccessAttributes resource(JsonNode resource) {
        var request =
                new RequestInfo(
                        true,
                        Json.text(resource, "verb"),
                        "",
                        Json.text(resource, "group"),
                        Json.text(resource, "version"),
                        Json.text(resource, "namespace"),
                        Json.text(resource, "resource"),
                        Json.text(resource, "subresource"),
                        Json.text(resource, "name"));
        var ignored = new ArrayList<String>();
        String fields = selector(resource, SelectorAttributes.FIELDS, ignored);
        String labels = selector(resource, SelectorAttributes.LABELS, ignored);
        return new AccessAttributes(request.selecting(fields, labels), ignored);
    }

    private static String selector(JsonNode resource, String name, List<String> ignored) {
        try {
            return SelectorAttributes.text(resource, name);
        } catch (IllegalArgumentException e) {
            ignored.add("spec.resourceAttributes." + name + " ignored due to parse error");
            return "";
        }
    }
}
