package dev.kaptan.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;

class SuiteTest {

    @Test
    void everyTestHasItsOwnNameInThePublicList() {
        var list = ConformanceList.areas().values().stream().flatMap(List::stream).toList();
        assertThat(Suite.sentences()).doesNotHaveDuplicates().isSubsetOf(list);
    }

    @Test
    void theReportShowsWhatFailedAndHowMuchWasNotRun() {
        var watches = ConformanceList.areas().getOrDefault("watch", List.of());
        var results =
                List.of(
                        new Suite.Result(watches.get(0), ""),
                        new Suite.Result(watches.get(1), "expected this, but saw that"));
        assertThat(Report.of(results))
                .containsPattern("watch +1 passed +1 failed +3 not run")
                .contains("FAILED " + watches.get(1), "expected this, but saw that")
                .endsWith("1 passed, 1 failed\n");
    }

    @Test
    void aRunIsGoodWhereSomethingRanAndNothingFailed() {
        var passed = new Suite.Result("one", "");
        var failed = new Suite.Result("other", "expected this, but saw that");
        assertThat(Report.isGood(List.of(passed))).isTrue();
        assertThat(Report.isGood(List.of(passed, failed))).isFalse();
        assertThat(Report.isGood(List.of())).isFalse();
    }
}
