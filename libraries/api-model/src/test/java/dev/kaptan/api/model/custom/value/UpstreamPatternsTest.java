package dev.kaptan.api.model.custom.value;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.re2j.Matcher;

import dev.kaptan.api.model.UpstreamFixtures;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import java.util.stream.Stream;

/**
 * Tests pattern matching against Go's regular expressions, which upstream uses for schema patterns.
 */
class UpstreamPatternsTest {

    @TestFactory
    Stream<DynamicTest> matchesLikeGo() {
        return UpstreamFixtures.rows("regex.tsv")
                .map(row ->
                        DynamicTest.dynamicTest(
                                row.get(0) + " in " + row.get(1),
                                () ->
                                        assertThat(firstMatch(row.get(0), row.get(1)))
                                                .isEqualTo(row.get(2))));
    }

    /** Returns the first match and its groups in the fixture's format. */
    private static String firstMatch(String pattern, String text) {
        Matcher matcher;
        try {
            matcher = Re2Patterns.compile(pattern).matcher(text);
        } catch (IllegalArgumentException e) {
            return "error: " + e.getMessage();
        }
        if (!matcher.find()) {
            return "no match";
        }
        var response = new StringBuilder("match");
        for (int group = 0; group <= matcher.groupCount(); group++) {
            String found = matcher.group(group);
            response.append(found == null ? " none" : " \"" + escaped(found) + "\"");
        }
        return response.toString();
    }

    private static String escaped(String text) {
        var escaped = new StringBuilder();
        for (char c : text.toCharArray()) {
            switch (c) {
                case '\n' -> escaped.append("\\n");
                case '\r' -> escaped.append("\\r");
                case '\u2028', '\u2029' -> escaped.append("\\u%04X".formatted((int) c));
                default -> escaped.append(c < ' ' ? "\\u%04X".formatted((int) c) : c);
            }
        }
        return escaped.toString();
    }
}
