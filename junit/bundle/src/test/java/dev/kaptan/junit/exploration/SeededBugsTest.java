package dev.kaptan.junit.exploration;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.opentest4j.TestAbortedException;

import java.time.Duration;

@Tag("robustness")
class SeededBugsTest {

    @ParameterizedTest
    @EnumSource
    void theExplorationFindsTheBug(SeededBug bug) {
        var results =
                Explorations.results(
                        bug.exploration(false).timeout(Duration.ofSeconds(2)).tests(bug::test));
        assertThat(results)
                .containsEntry("without faults", Explorations.PASSED)
                .containsKey(bug.run);
        assertThat(results.get(bug.run)).contains("Fault: " + bug.run, bug.difference);
    }

    @ParameterizedTest
    @EnumSource
    void theCorrectedOperatorPassesEveryRun(SeededBug bug) {
        var results = Explorations.results(bug.exploration(true).tests(bug::test));
        // A write that depends on timing may not occur in its run, which is then aborted.
        results.values()
                .removeIf(result -> result.startsWith(TestAbortedException.class.getName()));
        assertThat(results)
                .hasSizeGreaterThan(7)
                .allSatisfy(
                        (run, result) -> assertThat(result).as(run).isEqualTo(Explorations.PASSED));
    }
}
