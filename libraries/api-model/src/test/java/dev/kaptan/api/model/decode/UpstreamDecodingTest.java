package dev.kaptan.api.model.decode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.SampleObjects;
import dev.kaptan.api.model.UpstreamFixtures;
import dev.kaptan.api.model.decode.ObjectDecoder.BodyFormat;
import dev.kaptan.api.model.status.ApiException;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Tests decoding against upstream's serializer. Rows with {@code differs} explain why our result is
 * different.
 */
class UpstreamDecodingTest {

    @TestFactory
    Stream<DynamicTest> decodesLikeUpstream() {
        return UpstreamFixtures.cases("decode-builtin.json")
                .map(row ->
                        DynamicTest.dynamicTest(
                                "'" + row.path("body").asString() + "'", () -> check(row)));
    }

    private static void check(JsonNode row) {
        var found = List.of(decode(row, FieldValidation.WARN), decode(row, FieldValidation.STRICT));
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

    private static String decode(JsonNode row, FieldValidation validation) {
        var kind =
                SampleObjects.kind(
                        row.path("kind").asString().equals("Deployment") ? "apps/v1" : "v1",
                        row.path("kind").asString());
        var format = BodyFormat.valueOf(row.path("format").asString().toUpperCase(Locale.ROOT));
        byte[] body = row.path("body").asString().getBytes(StandardCharsets.UTF_8);
        try {
            var decoded = ObjectDecoder.decode(kind, body, format, validation);
            return UpstreamFixtures.withoutEmpty(decoded.object()).toString();
        } catch (ApiException rejected) {
            return String.valueOf(rejected.getMessage())
                    .replaceFirst("^.* cannot be handled as a \\w+: ", "")
                    .replaceFirst("(?s)^the object .* of type \\w+\\): (.*) \\(.*\\)$", "$1");
        }
    }
}
