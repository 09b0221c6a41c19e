package dev.kaptan.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;

/** Tests how {@code tools/none-skipped} and {@code tools/failed-tests} read Surefire reports. */
class TestReportToolsTest {

    private @TempDir Path tree;

    @Test
    void printsNothingWhenEveryTestRan() throws Exception {
        report("<testcase name=\"runs\" classname=\"ATest\" time=\"0.1\"/>");
        assertThat(skipped()).isEmpty();
    }

    @Test
    void reportsADisabledTestWithItsReason() throws Exception {
        report(
                """
                <testcase name="a" classname="ATest" time="0.0">
                  <skipped message="needs etcd"/>
                </testcase>
                <testcase name="b" classname="ATest" time="0.0">
                  <skipped message="runs on x86-64 only"/>
                </testcase>
                """);
        assertThat(skipped()).contains("ATest.a: needs etcd").doesNotContain("ATest.b");
    }

    @Test
    void reportsATestWhoseAssumptionFailed() throws Exception {
        report(
                """
                <testcase name="a" classname="ATest" time="0.0">
                  <skipped type="org.opentest4j.TestAbortedException"><![CDATA[\
                org.opentest4j.TestAbortedException: Assumption failed: runs on Linux only
                \tat org.junit.jupiter.api.Assumptions.throwAssumptionFailed(Assumptions.java:342)
                ]]></skipped>
                </testcase>
                """);
        assertThat(skipped()).contains("ATest.a: Assumption failed: runs on Linux only");
    }

    /**
     * An empty report is all that Surefire writes when an assumption fails before a class's tests.
     */
    @Test
    void reportsAReportWithoutTests() throws Exception {
        report("");
        assertThat(skipped()).contains("TEST-ATest.xml: none of its tests was begun");
    }

    @Test
    void printsAFailedTestWithItsMessageAndKaptansFrames() throws Exception {
        write("BTest.txt", "Test set: BTest\nTests run: 1, Failures: 0 -- in BTest\n");
        write(
                "ATest.txt",
                """
                Test set: ATest
                Tests run: 2, Failures: 1, Errors: 0, Time elapsed: 1 s <<< FAILURE! -- in ATest
                ATest.a -- Time elapsed: 1 s <<< FAILURE!
                java.lang.AssertionError: expected 1

                \tat org.assertj.core.api.Assertions.fail(Assertions.java:1)
                \tat dev.kaptan.ATest.a(ATest.java:2)
                """);
        assertThat(start("failed-tests").inputReader().lines())
                .containsExactly(
                        "ATest.a -- Time elapsed: 1 s <<< FAILURE!",
                        "java.lang.AssertionError: expected 1",
                        "\tat dev.kaptan.ATest.a(ATest.java:2)");
    }

    private void report(String tests) throws IOException {
        write("TEST-ATest.xml", "<testsuite name=\"ATest\">\n" + tests + "</testsuite>\n");
    }

    private void write(String name, String text) throws IOException {
        var reports = Files.createDirectories(tree.resolve("module/target/surefire-reports"));
        Files.writeString(reports.resolve(name), text);
    }

    /** Returns the output of {@code none-skipped}, which fails if it prints anything. */
    private String skipped() throws IOException, InterruptedException {
        var process = start("none-skipped");
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(output.isEmpty() ? 0 : 1);
        return output;
    }

    private Process start(String tool) throws IOException {
        var script = Files.createDirectories(tree.resolve("tools")).resolve(tool);
        Files.copy(SourceTree.ROOT.resolve("tools").resolve(tool), script);
        var since = Files.createFile(tree.resolve("since"));
        Files.setLastModifiedTime(since, FileTime.from(Instant.EPOCH));
        return new ProcessBuilder("bash", script.toString(), since.toString())
                .redirectErrorStream(true)
                .start();
    }
}
