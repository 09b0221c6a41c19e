package dev.kaptan.api.model.decode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.UpstreamFixtures;
import dev.kaptan.api.model.json.GoValueNormalizer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.schema.GoJsonSyntaxChecker;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;

import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/**
 * Tests the decoding of unstructured JSON, such as custom resources, against upstream's decoder.
 */
class UpstreamJsonTest {

    @TestFactory
    Stream<DynamicTest> parsesJsonLikeUpstream() {
        return UpstreamFixtures.rows("json.tsv")
                .map(row ->
                        DynamicTest.dynamicTest(
                                "'" + row.getFirst() + "'",
                                () ->
                                        assertThat(decode(row.getFirst()))
                                                .isEqualTo(expected(row.get(2)))));
    }

    private static String expected(String response) {
        return response.startsWith("error: ") ? response : normalize(Json.parse(response));
    }

    private static String decode(String text) {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        try {
            var document = Json.object().set("a", Json.parse(body));
            GoValueNormalizer.normalizeNumbers(document);
            return normalize(document.path("a"));
        } catch (MalformedBodyException rejected) {
            String syntax = GoJsonSyntaxChecker.error(body);
            return "error: " + (syntax == null ? rejected.getMessage() : syntax);
        }
    }

    /**
     * Sorts keys and normalizes numbers: {@code -0} becomes 0, and {@code 1e+23} is compared by
     * value.
     */
    private static String normalize(JsonNode node) {
        if (node.isObject()) {
            return node.propertyStream()
                    .sorted(java.util.Map.Entry.comparingByKey())
                    .map(entry -> entry.getKey() + ":" + normalize(entry.getValue()))
                    .toList()
                    .toString();
        }
        return node.isNumber()
                ? node.decimalValue().stripTrailingZeros().toString()
                : node.toString();
    }
}
