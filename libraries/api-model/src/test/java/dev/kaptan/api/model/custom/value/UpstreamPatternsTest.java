package dev.kaptan.api.model.custom.value;

import dev.kaptan.api.model.UpstreamFixtures;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.re2j.Matcher;


import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import java.util.stream.Stream;

/** What Go's regular expressions match, by which upstream checks the patterns of schemas. */
class UpstreamPatternsTest {

    @TestFactory
    Stream<DynamicTest> matchesAsGo() {
        return UpstreamFixtures.rows("regex.tsv")
                .map(row ->
                        DynamicTest.dynamicTest(
                                row.get(0) + " in " + row.get(1),
                                () ->
                                        assertThat(answer(row.get(0), row.get(1)))
                                                .isEqualTo(row.get(2))));
    }

    /** The first match and its groups, written as in the table. */
    private static String answer(String pattern, String text) {
        Matcher matcher;
        try {
            matcher = Re2Patterns.compile(pattern).matcher(text);
        } catch (IllegalArgumentException e) {
            return "error: " + e.getMessage();
        }
        if (!matcher.find()) {
            return "no match";
        }
        var answer = new StringBuilder("match");
        for (int group = 0; group <= matcher.groupCount(); group++) {
            String found = matcher.group(group);
            answer.append(found == null ? " none" : " \"" + escaped(found) + "\"");
        }
        return answer.toString();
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
