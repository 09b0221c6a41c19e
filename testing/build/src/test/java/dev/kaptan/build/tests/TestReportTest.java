package dev.kaptan.build.tests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.build.Checkout;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;

class TestReportTest {

    @TempDir private Path root;

    private TestReport read(String tests) throws IOException {
        var checkout = new Checkout(root);
        checkout.write("pom.xml", "<module>m</module>");
        checkout.write(
                "m/target/failsafe-reports/TEST-ATest.xml", "<testsuite>" + tests + "</testsuite>");
        return TestReport.read(root, Instant.EPOCH);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    <testcase/>                                                          | PASSED
                    <testcase><error>failed</error></testcase>                           | FAILED
                    <testcase                                                            | FAILED
                    <testcase><skipped message="needs etcd"/></testcase>                 | SKIPPED
                    <testcase><skipped message="runs on x86-64 only"/></testcase>        | SKIPPED
                    <testcase><skipped>Assumption: on Linux only</skipped></testcase>    | SKIPPED
                    ''                                                                   | SKIPPED
                    """)
    void aReportGivesTheStatus(String tests, TestReport.Status status) throws IOException {
        assertThat(read(tests).results())
                .extracting(TestReport.Result::status)
                .containsExactly(status);
    }

    @Test
    void aFailureHasItsMessageAndKaptansFrames() throws IOException {
        var report =
                read(
                        """
                        <testcase name="a"><failure>expected 1
                        \tat org.assertj.core.api.Assertions.fail(Assertions.java:1)
                        \tat dev.kaptan.ATest.a(ATest.java:2)</failure></testcase>
                        <testcase name="b"><skipped message="needs etcd"/></testcase>
                        """);

        assertThat(report.results())
                .map(Object::toString)
                .containsExactly(
                        "ATest.a: expected 1\n\tat dev.kaptan.ATest.a(ATest.java:2)",
                        "ATest.b: needs etcd");
        assertThat(report.summary()).isEqualTo("0 passed, 1 failed, 1 skipped");
    }

    @Test
    void theReportsOfEarlierRunsDoNotCount() throws IOException {
        read("<testcase/>");
        assertThat(TestReport.read(root, Instant.now().plusSeconds(1)).results()).isEmpty();
    }
}
