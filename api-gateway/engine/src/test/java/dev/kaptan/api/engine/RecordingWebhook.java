package dev.kaptan.api.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.admission.AdmissionConfig;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A fake for all admission webhooks of a server, which records requests and returns a fixed
 * response.
 */
final class RecordingWebhook {

    private final List<ObjectNode> requests = new CopyOnWriteArrayList<>();
    private volatile String response;

    /**
     * @param response the JSON fields of the review's {@code response}, without the UID
     */
    RecordingWebhook(String response) {
        this.response = response;
    }

    /** Creates a server that calls this webhook. */
    TestServer server() {
        var clock = Clock.systemUTC();
        return new TestServer(
                clock,
                new InMemoryKeyValueStore(clock),
                AdmissionConfig.BUILT_IN,
                (endpoint, json, timeout) -> handle(Json.parseObject(json)));
    }

    void respond(String next) {
        response = next;
    }

    List<ObjectNode> requests() {
        return List.copyOf(requests);
    }

    private byte[] handle(ObjectNode review) {
        ObjectNode request = Json.ensureObject(review, "request");
        requests.add(request);
        return """
        {"kind": "AdmissionReview", "apiVersion": "admission.k8s.io/v1", "response":
          {"uid": "%s", %s}}
        """
                .formatted(Json.text(request, "uid"), response)
                .getBytes(UTF_8);
    }
}
