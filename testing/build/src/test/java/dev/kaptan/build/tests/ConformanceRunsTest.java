package dev.kaptan.build.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.build.tests.ShardRecord.Outcome;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

class ConformanceRunsTest {

    @TempDir private Path directory;

    /** Writes a report in Ginkgo's format, with the status of test 0 and that of the others. */
    static Path report(Path directory, String first, String others) throws IOException {
        var tests = new StringBuilder();
        for (int i = 0; i < ConformanceRuns.MIN_TESTS; i++) {
            tests.append(
                    "<testcase name='[It] test %d [Conformance]' status='%s'/>"
                            .formatted(i, i == 0 ? first : others));
        }
        return Files.writeString(
                Files.createTempFile(directory, "junit", ".xml"),
                """
                <testsuites time="60.5"><testsuite name="Kubernetes e2e suite">
                  <properties>
                    <property name="FlakeAttempts" value="0"/>
                    <property name="DryRun" value="false"/>
                  </properties>
                  <testcase name="[SynchronizedBeforeSuite]" status="passed"/>
                  <testcase name="[It] another test" status="skipped"><skipped/></testcase>
                  %s
                  <system-err>%s</system-err>
                </testsuite></testsuites>
                """
                        .formatted(tests, "&gt;".repeat(200_000)));
    }

    @ParameterizedTest
    @CsvSource({
        "passed/passed, PASSED, 400 passed",
        "skipped/passed passed/skipped, PASSED, 400 passed",
        "failed/passed passed/skipped, FLAKY, 1 of 400 passed in a second run",
        "failed/passed, FAILED, 1 of 400 failed: [It] test 0",
        "timedout/passed skipped/skipped, FAILED, 1 of 400 failed",
        "passed/passed failed/skipped, FAILED, 1 of 400 failed",
        "failed/passed failed/skipped passed/skipped, FAILED, 1 of 400 failed",
        "passed/skipped, INCOMPLETE, 399 of 400 did not run",
        "pending/passed, INCOMPLETE, 1 of 400 did not run"
    })
    void eachTestMustPassAtItsFirstOrSecondAttempt(String runs, Outcome outcome, String detail)
            throws IOException {
        var files = new ArrayList<Path>();
        for (var run : runs.split(" ", -1)) {
            var statuses = run.split("/", -1);
            files.add(report(directory, statuses[0], statuses[1]));
        }

        var entry = ConformanceRuns.read(files).entry(new SourceHash("code", "all"), Instant.EPOCH);

        assertThat(entry.outcome()).isEqualTo(outcome);
        assertThat(entry.detail()).startsWith(detail);
        assertThat(entry.hash()).isEqualTo("code");
    }

    @ParameterizedTest
    @CsvSource({
        "\"false\", \"true\", DryRun=true",
        "\"0\", \"3\", FlakeAttempts=3",
        "test 7 [Conformance], test 7, only 399 conformance tests",
        "</testsuites>, '', is not a report"
    })
    void aReportThatProvesNothingIsRefused(String text, String replacement, String message)
            throws IOException {
        var file = report(directory, "passed", "passed");
        Files.writeString(file, Files.readString(file).replace(text, replacement));

        assertThatThrownBy(() -> ConformanceRuns.read(List.of(file))).hasMessageContaining(message);
    }
}
