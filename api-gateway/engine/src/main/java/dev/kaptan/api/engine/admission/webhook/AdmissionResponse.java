package dev.kaptan.api.engine.admission.webhook;

import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.endpoints.audit.AuditAnnotations;
import dev.kaptan.api.engine.extension.webhook.WebhookCallException;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a webhook says to a {@link AdmissionReviewRequest}.
 * @param refusal null where the write is allowed
 * @param patch of RFC 6902; missing where nothing is to change
 * @param annotations for the audit log, by keys that begin with the webhook's name
 */
record AdmissionResponse(
        @Nullable ApiException refusal,
        JsonNode patch,
        List<String> warnings,
        Map<String, String> annotations) {

    private static final int BAD_REQUEST = 400;

    /**
     * Reads the body of an answer.
     * @throws WebhookCallException in upstream's words where it is no answer to the question
     */
    static AdmissionResponse read(byte[] body, AdmissionReviewRequest question) {
        JsonNode review = review(body);
        JsonNode response = review.path("response");
        if (!response.isObject()) {
            throw invalid("webhook response was absent");
        }
        String patchType = response.path("patchType").asString("");
        String patch = response.path("patch").asString("");
        if (question.hook().reviewVersion().equals("v1")) {
            requireAnswerTo(question, review, response);
            requireFitting(question, response, patch);
        }
        List<String> warnings =
                response.path("warnings").valueStream().map(each -> each.asString("")).toList();
        Map<String, String> annotations = new TreeMap<>();
        response.path("auditAnnotations")
                .properties()
                .forEach(each ->
                        annotations.put(
                                question.hook().name() + "/" + each.getKey(),
                                each.getValue().asString("")));
        if (!response.path("allowed").asBoolean(false)) {
            return new AdmissionResponse(
                    refusal(question.hook().name(), response.path("status")),
                    MissingNode.getInstance(),
                    warnings,
                    annotations);
        }
        boolean changes = question.mutating() && !patch.isEmpty();
        if (changes && !patchType.isEmpty() && !patchType.equals("JSONPatch")) {
            throw new WebhookCallException("unsupported patch type \"" + patchType + "\"");
        }
        return new AdmissionResponse(
                null, changes ? decoded(patch) : MissingNode.getInstance(), warnings, annotations);
    }

    /** Passes on what the webhook says to the client and to the audit log. */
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

    private static void requireAnswerTo(AdmissionReviewRequest question, JsonNode review, JsonNode response) {
        String uid = response.path("uid").asString("");
        if (!uid.equals(question.uid())) {
            throw invalid(
                    "expected response.uid=\"%s\", got \"%s\"".formatted(question.uid(), uid));
        }
        String expected = AdmissionReviewRequest.apiVersion(question.hook()) + ", Kind=AdmissionReview";
        String found = Json.text(review, "apiVersion") + ", Kind=" + Json.text(review, "kind");
        if (!found.equals(expected)) {
            throw invalid("expected webhook response of %s, got %s".formatted(expected, found));
        }
    }

    private static void requireFitting(AdmissionReviewRequest question, JsonNode response, String patch) {
        boolean typed = response.path("patchType").isString();
        if (!question.mutating()) {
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

    private static ApiException refusal(String webhook, JsonNode json) {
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
