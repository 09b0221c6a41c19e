package dev.kaptan.api.model.selector;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.UpstreamFixtures;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tests selector parsing and its errors against upstream's parsers. */
class UpstreamSelectorsTest {

    @TestFactory
    Stream<DynamicTest> readsLabelSelectors() {
        return tests("label-selector.tsv", text -> LabelSelector.parse(text).toString());
    }

    @TestFactory
    Stream<DynamicTest> readsFieldSelectors() {
        return tests(
                "field-selector.tsv",
                text ->
                        FieldSelector.parse(text).requirements().stream()
                                .map(FieldSelector.Requirement::toString)
                                .collect(Collectors.joining(",")));
    }

    private static Stream<DynamicTest> tests(String table, UnaryOperator<String> parser) {
        return UpstreamFixtures.rows(table)
                .map(row ->
                        DynamicTest.dynamicTest(
                                "'" + row.getFirst() + "'",
                                () ->
                                        assertThat(parse(row.getFirst(), parser))
                                                .isEqualTo(expected(row.getLast()))));
    }

    /**
     * Upstream preserves the difference between {@code =} and {@code ==}, but we always print
     * {@code =}.
     */
    private static String expected(String text) {
        return text.startsWith("error") ? text : text.replace("==", "=");
    }

    private static String parse(String text, UnaryOperator<String> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException rejected) {
            return "error: " + rejected.getMessage();
        }
    }
}
