package dev.kaptan.differential.crd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.differential.AcceptedDifferences;
import dev.kaptan.differential.Recordings;
import dev.kaptan.differential.ReplayServer;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

import tools.jackson.databind.JsonNode;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs the recorded cases on Kaptan alone. */
class RecordedCrdTest {

    private static ReplayServer kaptan;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        kaptan = ReplayServer.start(directory);
    }

    @AfterAll
    static void stop() {
        kaptan.close();
    }

    @TestFactory
    Stream<DynamicTest> kaptanBehavesAsUpstreamDid() {
        return CrdSuite.all().stream()
                .map(suite -> DynamicTest.dynamicTest(suite.name(), () -> replay(suite)));
    }

    private static void replay(CrdSuite suite) throws InterruptedException {
        List<CrdCase> cases = suite.cases().stream().filter(CrdCase::recorded).toList();
        List<JsonNode> recording = Recordings.read(suite.name().replace(' ', '/'));
        assertThat(recording.stream().map(line -> line.get(0).asString()))
                .as("the recorded cases; record them with -P nightly -Dkaptan.rewrite=golden")
                .containsExactlyElementsOf(cases.stream().map(CrdCase::name).toList());

        List<JsonNode> expected = recording.stream().map(line -> line.get(1)).toList();
        AcceptedDifferences.requireExplained(
                suite.compare(cases, expected, suite.run(kaptan.client(), cases)));
    }
}
