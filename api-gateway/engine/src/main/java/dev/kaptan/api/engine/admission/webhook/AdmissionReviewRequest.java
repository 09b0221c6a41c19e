package dev.kaptan.api.engine.admission.webhook;

import dev.kaptan.api.engine.admission.match.AdmissionMatchContext;
import dev.kaptan.api.engine.admission.match.CelRequestVariable;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * An {@code admission.k8s.io} {@code AdmissionReview} request for one webhook.
 *
 * @param uid the UID that the response must echo
 * @param mutating whether the response may patch the object
 */
record AdmissionReviewRequest(AdmissionWebhook hook, String uid, boolean mutating, byte[] body) {

    private static final List<String> OMITTED_WHEN_EMPTY =
            List.of("subResource", "requestSubResource", "name", "namespace");

    /** Builds the review, with the objects converted to the API version of {@code version}. */
    static AdmissionReviewRequest of(
            AdmissionWebhook hook,
            String uid,
            boolean mutating,
            AdmissionMatchContext matchContext,
            ServedResource version) {
        ObjectNode review = Json.object();
        review.put("kind", "AdmissionReview").put("apiVersion", apiVersion(hook));
        ObjectNode request = review.putObject("request").put("uid", uid);
        request.setAll(CelRequestVariable.json(matchContext.request(), version));
        OMITTED_WHEN_EMPTY.forEach(field -> omitEmpty(request, field));
        ObjectNode user = Json.ensureObject(request, "userInfo");
        List.of("uid", "groups", "extra").forEach(field -> omitEmpty(user, field));
        request.set("object", orNull(matchContext.object(version)));
        request.set("oldObject", orNull(matchContext.old(version)));
        return new AdmissionReviewRequest(hook, uid, mutating, Json.bytes(review));
    }

    static String apiVersion(AdmissionWebhook hook) {
        return "admission.k8s.io/" + hook.reviewVersion();
    }

    private static void omitEmpty(ObjectNode json, String field) {
        JsonNode value = json.path(field);
        if (value.isString() ? value.asString().isEmpty() : value.isEmpty()) {
            json.remove(field);
        }
    }

    private static JsonNode orNull(@Nullable ObjectNode object) {
        return object == null ? Json.object().nullNode() : object;
    }
}
