package dev.kaptan.differential.crd;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.differential.AcceptedDifferences;
import dev.kaptan.differential.Difference;
import dev.kaptan.differential.KaptanControlPlane;
import dev.kaptan.differential.Recordings;
import dev.kaptan.differential.UpstreamControlPlane;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs all cases on both servers. */
@Tag("nightly")
class LiveCrdTest {

    private static final int REPEATS = 5;

    @TempDir static Path directory;
    private static UpstreamControlPlane upstream;
    private static KaptanControlPlane kaptan;

    @BeforeAll
    static void start() throws IOException, GeneralSecurityException {
        upstream = UpstreamControlPlane.start(directory);
        kaptan = new KaptanControlPlane(UpstreamControlPlane.release());
    }

    @AfterAll
    static void stop() {
        if (kaptan != null) {
            kaptan.close();
        }
        if (upstream != null) {
            upstream.close();
        }
    }

    @TestFactory
    Stream<DynamicTest> kaptanBehavesAsUpstream() {
        var own =
                CrdSuite.all(UpstreamControlPlane.release()).stream()
                        .map(suite -> DynamicTest.dynamicTest(suite.name(), () -> compare(suite)));

        return Stream.concat(
                own, Stream.of(DynamicTest.dynamicTest("crd real", () -> compare(new RealCrds()))));
    }

    private static void compare(CrdSuite suite) throws InterruptedException, ExecutionException {
        List<CrdCase> cases = suite.cases();
        var actual = new FutureTask<>(() -> suite.run(kaptan.client(), cases));
        Thread.ofPlatform().start(actual);
        List<JsonNode> expected = suite.run(upstream.client(), cases);
        var recording =
                IntStream.range(0, cases.size())
                        .filter(i -> cases.get(i).recorded())
                        .mapToObj(i -> Json.array().add(cases.get(i).name()).add(expected.get(i)))
                        .toList();
        if (!recording.isEmpty()) {
            Recordings.ofUpstream().offer(suite.name().replace(' ', '/'), recording);
        }
        var differences = new ArrayList<Difference>();
        for (int i = 0; i < cases.size(); i++) {
            differences.addAll(compare(suite, cases.get(i), expected.get(i), actual.get().get(i)));
        }
        AcceptedDifferences.requireExplained(UpstreamControlPlane.release(), differences);
    }

    /**
     * Some of upstream's responses depend on the random order of a Go map, so a case that differs
     * is sent to it again. Kaptan must give one of its responses.
     */
    private static List<Difference> compare(
            CrdSuite suite, CrdCase each, JsonNode expected, JsonNode actual) {
        var found = suite.compare(List.of(each), List.of(expected), List.of(actual));
        for (int i = 0;
                i < REPEATS
                        && !AcceptedDifferences.unexplained(UpstreamControlPlane.release(), found)
                                .isEmpty();
                i++) {
            var again = each.run(upstream.client());
            found = suite.compare(List.of(each), List.of(again), List.of(actual));
        }
        return found;
    }
}
