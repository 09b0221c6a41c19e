package dev.kaptan.api.engine.rest.review;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.FieldErrors;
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
    static AccessAttributes of(ObjectNode review, String kind, String namespace) {
        ObjectNode spec = Json.ensureObject(review, "spec");
        var errors = new FieldErrors();
        check(spec, errors);
        if (CLIENT_METADATA.stream().anyMatch(review.path("metadata")::has)) {
            errors.invalidValue(
                    "metadata",
                    review.path("metadata").toString(),
                    kind.startsWith("Local")
                            ? "must be empty except for namespace"
                            : "must be empty");
        }
        if (!kind.startsWith("Self")
                && Json.text(spec, "user").isEmpty()
                && spec.path("groups").isEmpty()) {
            errors.invalid("spec.user", "", "at least one of user or group must be specified");
        }
        SelectorAttributes.check(spec.path("resourceAttributes"), errors);
        if (kind.startsWith("Local")) {
            checkLocal(spec, namespace, errors);
        }
        if (!errors.isEmpty()) {
            throw ApiException.invalid("authorization.k8s.io", "", "", errors.causes());
        }
        return spec.path("resourceAttributes").isObject()
                ? resource(spec.path("resourceAttributes"))
                : path(spec.path("nonResourceAttributes"));
    }

    private static void check(ObjectNode spec, FieldErrors errors) {
        boolean resource = spec.path("resourceAttributes").isObject();
        boolean path = spec.path("nonResourceAttributes").isObject();
        if (resource && path) {
            errors.invalidValue(
                    "spec.nonResourceAttributes",
                    shown(spec),
                    "cannot be specified in combination with resourceAttributes");
        }
        if (!resource && !path) {
            errors.invalidValue(
                    "spec.resourceAttributes",
                    "null",
                    "exactly one of nonResourceAttributes or resourceAttributes must be"
                            + " specified");
        }
    }

    private static void checkLocal(ObjectNode spec, String namespace, FieldErrors errors) {
        if (spec.path("resourceAttributes") instanceof ObjectNode resource
                && !Json.text(resource, "namespace").equals(namespace)) {
            errors.invalid(
                    "spec.resourceAttributes.namespace",
                    Json.text(resource, "namespace"),
                    "must match metadata.namespace");
        }
        if (spec.path("nonResourceAttributes").isObject()) {
            errors.invalidValue(
                    "spec.nonResourceAttributes",
                    shown(spec),
                    "disallowed on this kind of request");
        }
    }

    private static ObjectNode shown(ObjectNode spec) {
        JsonNode path = spec.path("nonResourceAttributes");
        return Json.object()
                .put("Path", Json.text(path, "path"))
                .put("Verb", Json.text(path, "verb"));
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
