package dev.kaptan.api.engine.admission.webhook;

import dev.kaptan.api.engine.endpoints.audit.AuditAnnotations;
import dev.kaptan.api.engine.webhook.WebhookCallException;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status;
import dev.kaptan.plugin.admission.AdmissionRequest;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A webhook's response to an {@link AdmissionReviewRequest}.
 *
 * @param rejection null if the write is allowed
 * @param patch an RFC 6902 JSON Patch; {@code MissingNode} if there are no changes
 * @param annotations audit annotations, with keys prefixed by the webhook's name
 */
record AdmissionResponse(
        @Nullable ApiException rejection,
        JsonNode patch,
        List<String> warnings,
        Map<String, String> annotations) {

    private static final int BAD_REQUEST = 400;

    /**
     * Parses a response body.
     *
     * @throws WebhookCallException with upstream's message if the body is not a valid response to
     *     the request
     */
    static AdmissionResponse read(byte[] body, AdmissionReviewRequest reviewRequest) {
        JsonNode review = review(body);
        JsonNode response = review.path("response");
        if (!response.isObject()) {
            throw invalid("webhook response was absent");
        }
        String patchType = response.path("patchType").asString("");
        String patch = response.path("patch").asString("");
        if (reviewRequest.hook().reviewVersion().equals("v1")) {
            requireResponseTo(reviewRequest, review, response);
            requireConsistentPatch(reviewRequest, response, patch);
        }
        List<String> warnings =
                response.path("warnings").valueStream().map(each -> each.asString("")).toList();
        Map<String, String> annotations = new TreeMap<>();
        response.path("auditAnnotations")
                .properties()
                .forEach(each ->
                        annotations.put(
                                reviewRequest.hook().name() + "/" + each.getKey(),
                                each.getValue().asString("")));
        if (!response.path("allowed").asBoolean(false)) {
            return new AdmissionResponse(
                    rejection(reviewRequest.hook().name(), response.path("status")),
                    MissingNode.getInstance(),
                    warnings,
                    annotations);
        }
        boolean changes = reviewRequest.mutating() && !patch.isEmpty();
        if (changes && !patchType.isEmpty() && !patchType.equals("JSONPatch")) {
            throw new WebhookCallException("unsupported patch type \"" + patchType + "\"");
        }
        return new AdmissionResponse(
                null, changes ? decoded(patch) : MissingNode.getInstance(), warnings, annotations);
    }

    /** Passes the webhook's warnings to the client and its annotations to the audit log. */
    void report(AdmissionRequest request) {
        warnings.forEach(request::warn);
        annotations.forEach(AuditAnnotations::add);
    }

    private static JsonNode review(byte[] body) {
        try {
            return Json.parse(body);
        } catch (MalformedBodyException e) {
            throw new WebhookCallException(
                    "failed to call webhook: couldn't get version/kind; json parse error: "
                            + e.getMessage());
        }
    }

    private static WebhookCallException invalid(String what) {
        return new WebhookCallException("received invalid webhook response: " + what);
    }

    private static void requireResponseTo(
            AdmissionReviewRequest reviewRequest, JsonNode review, JsonNode response) {
        String uid = response.path("uid").asString("");
        if (!uid.equals(reviewRequest.uid())) {
            throw invalid(
                    "expected response.uid=\"%s\", got \"%s\"".formatted(reviewRequest.uid(), uid));
        }
        String expected =
                AdmissionReviewRequest.apiVersion(reviewRequest.hook()) + ", Kind=AdmissionReview";
        String found = Json.text(review, "apiVersion") + ", Kind=" + Json.text(review, "kind");
        if (!found.equals(expected)) {
            throw invalid("expected webhook response of %s, got %s".formatted(expected, found));
        }
    }

    private static void requireConsistentPatch(
            AdmissionReviewRequest reviewRequest, JsonNode response, String patch) {
        boolean typed = response.path("patchType").isString();
        if (!reviewRequest.mutating()) {
            if (!patch.isEmpty()) {
                throw invalid("validating webhook may not return response.patch");
            }
            if (typed) {
                throw invalid("validating webhook may not return response.patchType");
            }
        } else if (!patch.isEmpty() && !typed) {
            throw invalid("webhook returned response.patch but not response.patchType");
        } else if (patch.isEmpty() && typed) {
            throw invalid("webhook returned response.patchType but not response.patch");
        }
    }

    private static JsonNode decoded(String base64) {
        try {
            return Json.parse(Base64.getMimeDecoder().decode(base64));
        } catch (IllegalArgumentException | MalformedBodyException e) {
            throw ApiException.internalError(e);
        }
    }

    private static ApiException rejection(String webhook, JsonNode json) {
        Status given =
                json instanceof ObjectNode object ? Status.of(object) : Status.of(Json.object());
        String denied = "admission webhook \"" + webhook + "\" denied the request";
        String why = given.message().isEmpty() ? given.reason() : given.message();
        return ApiException.of(
                new Status(
                        Status.FAILURE,
                        why.isEmpty() ? denied + " without explanation" : denied + ": " + why,
                        given.reason(),
                        given.details(),
                        Math.max(given.code(), BAD_REQUEST)));
    }
}
