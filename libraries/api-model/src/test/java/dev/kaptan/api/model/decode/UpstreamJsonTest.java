package dev.kaptan.api.model.decode;

import dev.kaptan.api.model.UpstreamFixtures;
import dev.kaptan.api.model.json.GoValueNormalizer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import static org.assertj.core.api.Assertions.assertThat;


import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;

import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/** What upstream's decoder makes of texts where no type tells more, as in custom kinds. */
class UpstreamJsonTest {

    @TestFactory
    Stream<DynamicTest> readsTextsAsUpstream() {
        return UpstreamFixtures.rows("json.tsv")
                .map(row ->
                        DynamicTest.dynamicTest(
                                "'" + row.getFirst() + "'",
                                () ->
                                        assertThat(answer(row.getFirst()))
                                                .isEqualTo(expected(row.get(2)))));
    }

    private static String expected(String answer) {
        return answer.startsWith("error: ") ? answer : written(Json.parse(answer));
    }

    private static String answer(String text) {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        try {
            var document = Json.object().set("a", Json.parse(body));
            GoValueNormalizer.limitNumbers(document);
            return written(document.path("a"));
        } catch (MalformedBodyException refused) {
            String syntax = GoJsonSyntaxChecker.error(body);
            return "error: " + (syntax == null ? refused.getMessage() : syntax);
        }
    }

    /** Keys in alphabetical order; {@code -0} is 0, and {@code 1e+23} the number of that size. */
    private static String written(JsonNode node) {
        if (node.isObject()) {
            return node.propertyStream()
                    .sorted(java.util.Map.Entry.comparingByKey())
                    .map(entry -> entry.getKey() + ":" + written(entry.getValue()))
                    .toList()
                    .toString();
        }
        return node.isNumber()
                ? node.decimalValue().stripTrailingZeros().toString()
                : node.toString();
    }
}
