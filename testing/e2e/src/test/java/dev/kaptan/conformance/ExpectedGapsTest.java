package dev.kaptan.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.kaptan.conformance.ConformanceSuite.TestResult;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;

@Tag("integration")
class ExpectedGapsTest {

    @Test
    void aGapMustFailInItsFormsAndPassInTheOthers() {
        var gaps =
                ExpectedGaps.parse(
                        List.of(List.of("user,compose", "a host port on", "refused", "why")));
        var name = gaps.gaps().getFirst().testName();
        var passed = new TestResult(name, "");
        var failed = new TestResult(name, "refused");

        assertThat(gaps.judge(Form.USER, failed)).isEqualTo(passed);
        assertThat(gaps.judge(Form.COMPOSE, passed).failure()).contains("it has passed", "why");
        assertThat(gaps.judge(Form.USER, new TestResult(name, "no Pod")).passed()).isFalse();
        assertThat(gaps.judge(Form.DOCKER, failed)).isEqualTo(failed);
        assertThat(gaps.judge(Form.DOCKER, passed)).isEqualTo(passed);
    }

    @Test
    void aGapNamesExactlyOneTest() {
        for (var fragment : List.of("no such test", "Local cluster")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() ->
                            ExpectedGaps.parse(
                                    List.of(List.of("user", fragment, "refused", "why"))));
        }
    }

    @Test
    void thePageOfPlatformsHasTheTable() throws IOException {
        var page = Path.of("../../docs/reference/platforms.md");
        var table = ExpectedGaps.read().markdown();
        if (System.getProperty("kaptan.rewrite", "").equals("golden")) {
            Files.writeString(
                    page,
                    Files.readString(page)
                            .replaceFirst(
                                    "\\| Test \\| Fails for .*\n(\\|.*\n)*",
                                    Matcher.quoteReplacement(table)));
        }

        assertThat(Files.readString(page))
                .as("rewrite it with -Dkaptan.rewrite=golden")
                .contains(table + "\n");
    }
}
