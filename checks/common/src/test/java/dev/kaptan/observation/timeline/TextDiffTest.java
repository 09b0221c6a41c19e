package dev.kaptan.observation.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Test;

class TextDiffTest {

    private static String json(String... lines) {
        return Json.object().put("", String.join("\n", lines)).get("").toString();
    }

    @Test
    void onlyTheLineThatDiffersIsShown() {
        var same = "unchanged\n".repeat(300);

        assertThat(TextDiff.of(json(same + "a", same), json(same + "b", same)))
                .containsExactly("- 301: a", "+ 301: b");
    }

    @Test
    void anInsertedLineDoesNotShiftTheOthers() {
        assertThat(TextDiff.of(json("a", "a", "c"), json("a", "a", "a", "c")))
                .containsExactly("+ 3: a");
        assertThat(TextDiff.of(json("a", "b", "c"), json("a"))).containsExactly("- 2: b", "- 3: c");
    }

    @Test
    void aLongLineIsShownAroundItsFirstDifference() {
        var padding = "x".repeat(3000);

        assertThat(TextDiff.of(json(padding + "one" + padding), json(padding + "two" + padding)))
                .satisfiesExactly(
                        line -> assertThat(line).contains("xonex").hasSizeLessThan(120),
                        line -> assertThat(line).contains("xtwox").hasSizeLessThan(120));
    }
}
