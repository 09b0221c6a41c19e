package dev.kaptan.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

@Tag("integration")
class BenchmarkReportTest {

    @Test
    void isAMarkdownTable() {
        assertThat(BenchmarkReport.of("what", "per second").row("get", 5).markdown())
                .isEqualTo("| what | per second |\n| --- | --- |\n| get | 5 |\n");
    }

    @Test
    void comparesAlternatingRounds() {
        var own = List.of(2, 4, 9);
        var other = List.of(1, 2, 3);
        var report =
                BenchmarkReport.of("what", "own", "other", "times")
                        .compare("gets", own, other, n -> n, 0);
        assertThat(report.markdown())
                .endsWith("| gets | 4 [2..9] | 2 [1..3] | 2.00 [2.00..3.00] |\n");
    }

    @Test
    void aRowHasACellForEachColumn() {
        assertThatThrownBy(() -> BenchmarkReport.of("what").row("get", 5))
                .hasMessage("2 cells for 1 columns");
    }
}
