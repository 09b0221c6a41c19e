package dev.kaptan.differential.crd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.differential.AcceptedDifferences;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Difference;
import dev.kaptan.differential.Recordings;
import dev.kaptan.differential.ReplayServer;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import tools.jackson.databind.JsonNode;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Runs the recorded cases on Kaptan alone. */
class RecordedCrdTest {

    static List<Recordings> recordings() {
        return Recordings.of("crd");
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void kaptanBehavesAsUpstreamDid(Recordings recordings, @TempDir Path directory)
            throws Exception {
        var differences = new ArrayList<Difference>();
        try (var kaptan = ReplayServer.start(recordings.release(), directory)) {
            for (var suite : CrdSuite.all(recordings.release())) {
                differences.addAll(replay(recordings, suite, kaptan.client()));
            }
        }
        AcceptedDifferences.requireExplained(recordings.release(), differences);
    }

    private static List<Difference> replay(Recordings recordings, CrdSuite suite, ApiClient kaptan)
            throws InterruptedException {
        List<CrdCase> cases = suite.cases().stream().filter(CrdCase::recorded).toList();
        var name = suite.name().replace(' ', '/');
        List<JsonNode> recording = recordings.read(name);
        assertThat(recording.stream().map(line -> line.get(0).asString()))
                .as("the recorded cases; record them with -P nightly -Dkaptan.rewrite=golden")
                .containsExactlyElementsOf(cases.stream().map(CrdCase::name).toList());

        var lines = recordings.ownLines(name);
        int[] own =
                IntStream.range(0, cases.size())
                        .filter(i -> lines.contains(recording.get(i)))
                        .toArray();
        var replayed = IntStream.of(own).mapToObj(cases::get).toList();
        var expected = IntStream.of(own).mapToObj(i -> recording.get(i).get(1)).toList();
        return suite.compare(replayed, expected, suite.run(kaptan, replayed));
    }
}
