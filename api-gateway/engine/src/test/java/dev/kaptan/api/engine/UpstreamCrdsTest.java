package dev.kaptan.api.engine;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;


import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Definitions that upstream was asked to create, through the whole engine. */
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
    Stream<DynamicTest> answersAsUpstream() throws IOException {
        return Json.parse(Files.readAllBytes(CASES))
                .path("cases")
                .valueStream()
                .map(row ->
                        DynamicTest.dynamicTest(row.path("title").asString(), () -> check(row)));
    }

    private void check(JsonNode row) {
        var request = call("POST", TestCrds.PATH + "?dryRun=All", row.path("crd").toString());
        try {
            var answer = (ApiResponse.Document) cluster.send(request);
            assertThat(answer.code()).isEqualTo(row.path("code").asInt());
            assertThat(answer.warnings())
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
