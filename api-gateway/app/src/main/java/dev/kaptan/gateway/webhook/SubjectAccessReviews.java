package dev.kaptan.gateway.webhook;

import dev.kaptan.api.engine.rest.review.SelectorAttributes;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Builds the SubjectAccessReview for a request. */
final class SubjectAccessReviews {

    private SubjectAccessReviews() {}

    /**
     * Returns the {@code spec} with all fields, including empty ones, as match conditions see it.
     */
    static ObjectNode spec(User user, RequestInfo request) {
        ObjectNode spec = Json.object();
        if (request.resourceRequest()) {
            ObjectNode attributes =
                    spec.putObject("resourceAttributes")
                            .put("namespace", request.namespace())
                            .put("verb", request.verb())
                            .put("group", request.apiGroup())
                            .put("version", request.apiVersion())
                            .put("resource", request.resource())
                            .put("subresource", request.subresource())
                            .put("name", request.name());
            SelectorAttributes.add(attributes, request);
        } else {
            spec.putObject("nonResourceAttributes")
                    .put("path", request.path())
                    .put("verb", request.verb());
        }
        spec.put("user", user.name());
        user.groups().forEach(spec.putArray("groups")::add);
        spec.put("uid", user.uid());
        ObjectNode extra = spec.putObject("extra");
        user.extra().forEach((key, values) -> values.forEach(extra.withArray(key)::add));
        return spec;
    }

    /** Returns the complete review without empty fields. */
    static ObjectNode of(ObjectNode spec, String version) {
        ObjectNode review = Json.object();
        review.put("apiVersion", "authorization.k8s.io/" + version)
                .put("kind", "SubjectAccessReview");
        review.set("spec", withoutEmpty(spec));
        if (version.equals("v1beta1")) {
            ObjectNode sent = (ObjectNode) review.path("spec");
            if (sent.has("groups")) {
                sent.set("group", sent.remove("groups"));
            }
        }
        return review;
    }

    private static ObjectNode withoutEmpty(ObjectNode spec) {
        ObjectNode copy = spec.deepCopy();
        for (String part : List.of("resourceAttributes", "nonResourceAttributes")) {
            if (copy.path(part) instanceof ObjectNode attributes) {
                attributes.removeIf(value -> value.isString() && value.asString().isEmpty());
            }
        }
        copy.removeIf(value -> value.isString() ? value.asString().isEmpty() : value.isEmpty());
        return copy;
    }
}
