package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.util.stream.Stream;

/** Compares access reviews, including unusual ones, with the responses of kube-apiserver 1.34. */
class UpstreamReviewsTest {

    private static TestServer cluster;

    @BeforeAll
    static void start() {
        // The fixtures have the wording from before 1.37.
        cluster = new TestServer(KubernetesRelease.V1_36);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @TestFactory
    Stream<DynamicTest> rows() throws IOException {
        try (var in = getClass().getResourceAsStream("/upstream/access-reviews.json")) {
            return Json.parse(in.readAllBytes())
                    .valueStream()
                    .map(row ->
                            DynamicTest.dynamicTest(row.path("spec").toString(), () -> check(row)));
        }
    }

    private static void check(JsonNode row) {
        var review = Json.object();
        review.set("spec", row.path("spec"));
        var request = call("POST", row.path("path").asString(), review.toString());
        if (row.has("status")) {
            assertThat(TestServer.tree(cluster.send(request)).path("status"))
                    .isEqualTo(row.path("status"));
        } else {
            var rejection = cluster.failure(request);
            assertThat(rejection.status().message()).isEqualTo(row.path("message").asString());
            assertThat(rejection.code()).isEqualTo(row.path("code").asInt());
        }
    }
}
