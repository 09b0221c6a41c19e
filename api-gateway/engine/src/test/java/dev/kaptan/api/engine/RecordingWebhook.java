package dev.kaptan.api.engine;

import dev.kaptan.api.engine.admission.AdmissionConfig;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.model.json.Json;
import static java.nio.charset.StandardCharsets.UTF_8;


import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Stands for every admission webhook of a server: it keeps the requests and gives one response. */
final class RecordingWebhook {

    private final List<ObjectNode> questions = new CopyOnWriteArrayList<>();
    private volatile String response;

    /**
     * @param response the members of the review's {@code response} but its UID, as JSON
     */
    RecordingWebhook(String response) {
        this.response = response;
    }

    /** A new server that calls this webhook. */
    TestServer server() {
        var clock = Clock.systemUTC();
        return new TestServer(
                clock,
                new InMemoryKeyValueStore(clock),
                AdmissionConfig.BUILT_IN,
                (endpoint, json, timeout) -> answer(Json.parseObject(json)));
    }

    void respond(String next) {
        response = next;
    }

    List<ObjectNode> questions() {
        return List.copyOf(questions);
    }

    private byte[] answer(ObjectNode review) {
        ObjectNode request = Json.ensureObject(review, "request");
        questions.add(request);
        return """
        {"kind": "AdmissionReview", "apiVersion": "admission.k8s.io/v1", "response":
          {"uid": "%s", %s}}
        """
                .formatted(Json.text(request, "uid"), response)
                .getBytes(UTF_8);
    }
}
