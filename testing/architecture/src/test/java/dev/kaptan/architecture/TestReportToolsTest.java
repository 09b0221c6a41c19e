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

/** Tests how {@code tools/none-skipped} interprets Surefire reports. */
class SkippedTestsTest {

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

    private void report(String tests) throws IOException {
        var reports = Files.createDirectories(tree.resolve("module/target/surefire-reports"));
        var report = "<testsuite name=\"ATest\">\n" + tests + "</testsuite>\n";
        Files.writeString(reports.resolve("TEST-ATest.xml"), report);
    }

    /** Runs the script and returns its output. The script fails if it prints anything. */
    private String skipped() throws IOException, InterruptedException {
        var tools = Files.createDirectories(tree.resolve("tools"));
        var script = tools.resolve("none-skipped");
        Files.copy(SourceTree.ROOT.resolve("tools/none-skipped"), script);
        var since = Files.createFile(tree.resolve("since"));
        Files.setLastModifiedTime(since, FileTime.from(Instant.EPOCH));
        var process =
                new ProcessBuilder("bash", script.toString(), since.toString())
                        .redirectErrorStream(true)
                        .start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(output.isEmpty() ? 0 : 1);
        return output;
    }
}
