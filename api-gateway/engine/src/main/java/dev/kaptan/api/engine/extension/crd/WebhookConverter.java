package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.engine.extension.webhook.WebhookCallException;
import dev.kaptan.api.engine.extension.webhook.WebhookCaller;
import dev.kaptan.api.engine.extension.webhook.WebhookEndpointResolver;
import dev.kaptan.api.engine.storage.object.Uids;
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
 * Strategy {@code Webhook}: a server of the user's converts, by {@code ConversionReview} of {@code
 * apiextensions.k8s.io/v1}. It may change labels and annotations, and no other metadata.
 */
final class WebhookConverter implements CustomResourceConverter {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** How many objects a review has at most: lists may be long, answers have to come in time. */
    private static final int MOST_OBJECTS = 500;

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
        for (int from = 0; from < objects.size(); from += MOST_OBJECTS) {
            int to = Math.min(objects.size(), from + MOST_OBJECTS);
            converted.addAll(review(objects.subList(from, to), apiVersion));
        }
        return converted;
    }

    private List<ObjectNode> review(List<ObjectNode> objects, String apiVersion) {
        String about = about(objects.getFirst());
        String uid = Uids.next(random);
        JsonNode answers;
        try {
            byte[] answer =
                    caller.post(
                            addresses.find(clientConfig, TIMEOUT),
                            Json.bytes(request(objects, apiVersion, uid)),
                            TIMEOUT);
            answers = answers(Json.parse(answer), uid);
        } catch (WebhookCallException | MalformedBodyException e) {
            throw failure("conversion webhook for " + about + " failed: " + e.getMessage());
        }
        if (answers.size() != objects.size()) {
            throw failure(
                    "conversion webhook for %s returned %d objects, expected %d"
                            .formatted(about, answers.size(), objects.size()));
        }
        var converted = new ArrayList<ObjectNode>(objects.size());
        for (int i = 0; i < objects.size(); i++) {
            try {
                converted.add(ConvertedObjectValidator.checked(objects.get(i), answers.get(i), apiVersion));
            } catch (WebhookCallException e) {
                throw failure(
                        "conversion webhook for %s returned invalid converted object at index %d: %s"
                                .formatted(about, i, e.getMessage()));
            }
        }
        return converted;
    }

    private static String about(ObjectNode object) {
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

    /** The converted objects of an answer that is one to the question of this uid. */
    private static JsonNode answers(JsonNode review, String uid) {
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
        String answered = response.path("uid").asString("");
        if (!answered.equals(uid)) {
            throw new WebhookCallException(
                    "expected response.uid=\"%s\", got \"%s\"".formatted(uid, answered));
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
