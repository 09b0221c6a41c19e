package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Replays recorded upstream CRD creations through the whole engine. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UpstreamCrdsTest {

    private static final Path CASES =
            Path.of("../../libraries/api-model/src/test/resources/truth/crd-definition.json");

    private final TestServer cluster = new TestServer();

    @AfterAll
    void close() {
        cluster.close();
    }

    @TestFactory
    Stream<DynamicTest> matchesUpstream() throws IOException {
        return Json.parse(Files.readAllBytes(CASES))
                .path("cases")
                .valueStream()
                .map(row ->
                        DynamicTest.dynamicTest(row.path("title").asString(), () -> check(row)));
    }

    private void check(JsonNode row) {
        var request = call("POST", TestCrds.PATH + "?dryRun=All", row.path("crd").toString());
        try {
            var response = (ApiResponse.Document) cluster.send(request);
            assertThat(response.code()).isEqualTo(row.path("code").asInt());
            assertThat(response.warnings())
                    .isEqualTo(
                            row.path("warnings")
                                    .valueStream()
                                    .map(each ->
                                            each.asString()
                                                    .replaceFirst("^299 - \"(.*)\"$", "$1")
                                                    .replace("\\\"", "\""))
                                    .toList());
        } catch (ApiException e) {
            assertThat(e.code() + " " + e.getMessage())
                    .isEqualTo(row.path("code") + " " + row.path("message").asString(""));
        }
    }
}
