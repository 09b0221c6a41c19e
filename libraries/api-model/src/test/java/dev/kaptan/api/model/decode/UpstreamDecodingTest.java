package dev.kaptan.api.model.decode;

import dev.kaptan.api.model.SampleObjects;
import dev.kaptan.api.model.UpstreamFixtures;
import dev.kaptan.api.model.decode.ObjectDecoder.BodyFormat;
import dev.kaptan.api.model.status.ApiException;
import static org.assertj.core.api.Assertions.assertThat;


import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * What upstream's serializer answers to bodies; rows with {@code differs} say why ours does not.
 */
class UpstreamDecodingTest {

    @TestFactory
    Stream<DynamicTest> decodesAsUpstream() {
        return UpstreamFixtures.cases("decode-builtin.json")
                .map(row ->
                        DynamicTest.dynamicTest(
                                "'" + row.path("body").asString() + "'", () -> check(row)));
    }

    private static void check(JsonNode row) {
        var found = List.of(answer(row, FieldValidation.WARN), answer(row, FieldValidation.STRICT));
        var expected = List.of(expected(row, "lenientError"), expected(row, "strictError"));
        if (row.has("differs")) {
            assertThat(found).as("no longer differs").isNotEqualTo(expected);
        } else {
            assertThat(found).isEqualTo(expected);
        }
    }

    private static String expected(JsonNode row, String error) {
        if (row.has(error)) {
            return row.path(error).asString();
        }
        return UpstreamFixtures.withoutEmpty(row.path("result")).toString();
    }

    private static String answer(JsonNode row, FieldValidation validation) {
        var kind =
                SampleObjects.kind(
                        row.path("kind").asString().equals("Deployment") ? "apps/v1" : "v1",
                        row.path("kind").asString());
        var format = BodyFormat.valueOf(row.path("format").asString().toUpperCase(Locale.ROOT));
        byte[] body = row.path("body").asString().getBytes(StandardCharsets.UTF_8);
        try {
            var decoded = ObjectDecoder.decode(kind, body, format, validation);
            return UpstreamFixtures.withoutEmpty(decoded.object()).toString();
        } catch (ApiException refused) {
            return String.valueOf(refused.getMessage())
                    .replaceFirst("^.* cannot be handled as a \\w+: ", "")
                    .replaceFirst("(?s)^the object .* of type \\w+\\): (.*) \\(.*\\)$", "$1");
        }
    }
}
