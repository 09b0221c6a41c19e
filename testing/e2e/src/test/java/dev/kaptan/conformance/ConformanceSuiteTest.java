package dev.kaptan.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

@Tag("integration")
class ConformanceSuiteTest {

    @Test
    void everyTestHasAUniqueNameFromThePublicList() {
        var list = ConformanceTestList.areas().values().stream().flatMap(List::stream).toList();
        assertThat(ConformanceSuite.testNames()).doesNotHaveDuplicates().isSubsetOf(list);
    }

    @Test
    void theReportShowsWhatFailedAndHowMuchWasNotRun() {
        var watches = ConformanceTestList.areas().getOrDefault("watch", List.of());
        var results =
                List.of(
                        new ConformanceSuite.TestResult(watches.get(0), ""),
                        new ConformanceSuite.TestResult(
                                watches.get(1), "expected this, but saw that"));
        assertThat(ConformanceReport.of(results))
                .containsPattern("watch +1 passed +1 failed +3 not run")
                .contains("FAILED " + watches.get(1), "expected this, but saw that")
                .endsWith("1 passed, 1 failed\n");
    }

    @Test
    void aRunSucceedsIfTestsRanAndNoneFailed() {
        var passed = new ConformanceSuite.TestResult("one", "");
        var failed = new ConformanceSuite.TestResult("other", "expected this, but saw that");
        assertThat(ConformanceReport.isSuccess(List.of(passed))).isTrue();
        assertThat(ConformanceReport.isSuccess(List.of(passed, failed))).isFalse();
        assertThat(ConformanceReport.isSuccess(List.of())).isFalse();
    }
}
