package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.engine.storage.object.UidGenerator;
import dev.kaptan.api.engine.webhook.WebhookCallException;
import dev.kaptan.api.engine.webhook.WebhookCaller;
import dev.kaptan.api.engine.webhook.WebhookEndpointResolver;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The {@code Webhook} conversion strategy, which sends {@code apiextensions.k8s.io/v1} {@code
 * ConversionReview}s to a user's server. The webhook may change labels and annotations but no other
 * metadata.
 */
final class WebhookConverter implements CustomResourceConverter {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The maximum number of objects per review, so that long lists do not cause timeouts. */
    private static final int MAX_OBJECTS = 500;

    private static final String REVIEW = "apiextensions.k8s.io/v1";

    private final JsonNode clientConfig;
    private final WebhookEndpointResolver addresses;
    private final WebhookCaller caller;
    private final RandomGenerator random;

    WebhookConverter(
            JsonNode clientConfig,
            WebhookEndpointResolver addresses,
            WebhookCaller caller,
            RandomGenerator random) {
        this.clientConfig = clientConfig;
        this.addresses = addresses;
        this.caller = caller;
        this.random = random;
    }

    @Override
    public List<ObjectNode> convert(List<ObjectNode> objects, String apiVersion) {
        var converted = new ArrayList<ObjectNode>(objects.size());
        for (int from = 0; from < objects.size(); from += MAX_OBJECTS) {
            int to = Math.min(objects.size(), from + MAX_OBJECTS);
            converted.addAll(review(objects.subList(from, to), apiVersion));
        }
        return converted;
    }

    private List<ObjectNode> review(List<ObjectNode> objects, String apiVersion) {
        String about = describe(objects.getFirst());
        String uid = UidGenerator.next(random);
        JsonNode responses;
        try {
            byte[] response =
                    caller.post(
                            addresses.find(clientConfig, TIMEOUT),
                            Json.bytes(request(objects, apiVersion, uid)),
                            TIMEOUT);
            responses = convertedObjects(Json.parse(response), uid);
        } catch (WebhookCallException | MalformedBodyException e) {
            throw failure("conversion webhook for " + about + " failed: " + e.getMessage());
        }
        if (responses.size() != objects.size()) {
            throw failure(
                    "conversion webhook for %s returned %d objects, expected %d"
                            .formatted(about, responses.size(), objects.size()));
        }
        var converted = new ArrayList<ObjectNode>(objects.size());
        for (int i = 0; i < objects.size(); i++) {
            try {
                converted.add(
                        ConvertedObjectValidator.validate(
                                objects.get(i), responses.get(i), apiVersion));
            } catch (WebhookCallException e) {
                throw failure(
                        "conversion webhook for %s returned invalid converted object at index %d: %s"
                                .formatted(about, i, e.getMessage()));
            }
        }
        return converted;
    }

    private static String describe(ObjectNode object) {
        return object.path("apiVersion").asString("")
                + ", Kind="
                + object.path("kind").asString("");
    }

    private static ObjectNode request(List<ObjectNode> objects, String apiVersion, String uid) {
        ObjectNode review = Json.object();
        review.put("kind", "ConversionReview").put("apiVersion", REVIEW);
        ObjectNode request = review.putObject("request");
        request.put("uid", uid).put("desiredAPIVersion", apiVersion);
        ArrayNode array = request.putArray("objects");
        objects.forEach(array::add);
        return review;
    }

    /**
     * Returns the converted objects, after checking that the response matches the request's UID.
     */
    private static JsonNode convertedObjects(JsonNode review, String uid) {
        if (!review.path("kind").asString("").equals("ConversionReview")
                || !review.path("apiVersion").asString("").equals(REVIEW)) {
            throw new WebhookCallException(
                    "expected webhook response of %s, Kind=ConversionReview, got %s, Kind=%s"
                            .formatted(
                                    REVIEW,
                                    review.path("apiVersion").asString(""),
                                    review.path("kind").asString("")));
        }
        JsonNode response = review.path("response");
        if (!response.isObject()) {
            throw new WebhookCallException("no response provided");
        }
        String responseUid = response.path("uid").asString("");
        if (!responseUid.equals(uid)) {
            throw new WebhookCallException(
                    "expected response.uid=\"%s\", got \"%s\"".formatted(uid, responseUid));
        }
        String status = Json.text(response, "result", "status");
        if (!status.equals("Success")) {
            String message = Json.text(response, "result", "message");
            throw new WebhookCallException(
                    message.isEmpty()
                            ? "response.result.status was '" + status + "', not 'Success'"
                            : message);
        }
        return response.path("convertedObjects");
    }

    private static ApiException failure(String message) {
        return ApiException.of(new Status(Status.FAILURE, message, "", null, 500));
    }
}
