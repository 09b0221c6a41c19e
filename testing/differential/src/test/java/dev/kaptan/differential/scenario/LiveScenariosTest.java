package dev.kaptan.differential.scenario;

import dev.kaptan.differential.AcceptedDifferences;
import dev.kaptan.differential.Recordings;
import dev.kaptan.differential.UpstreamControlPlane;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Compares Kaptan's controllers and scheduler with upstream's in all scenarios. */
@Tag("nightly")
class LiveScenariosTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int ATTEMPTS = 3;

    /** A regular expression that selects scenarios by "FILE: TITLE". */
    private static final Pattern SELECTED =
            Pattern.compile(System.getProperty("kaptan.scenarios", ""));

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void everyDifferenceHasAStatedReason(@TempDir Path directory) throws Exception {
        var scenarios =
                Scenario.byFile().stream()
                        .flatMap(List::stream)
                        .filter(scenario -> SELECTED.matcher(scenario.name()).find())
                        .toList();
        try (var upstream = new UpstreamRunner(directory, TIMEOUT);
                var kaptan = new KaptanRunner(UpstreamControlPlane.release())) {
            var results = new LiveComparison(kaptan, upstream, ATTEMPTS).run(scenarios);

            var recorded = ScenarioRecording.selection();
            results.stream()
                    .filter(result -> recorded.contains(result.scenario()))
                    .forEach(result ->
                            Recordings.ofUpstream()
                                    .offer(
                                            ScenarioRecording.name(result.scenario()),
                                            ScenarioRecording.toLines(result.upstream())));
            AcceptedDifferences.requireExplained(
                    UpstreamControlPlane.release(),
                    results.stream().flatMap(result -> result.differences().stream()).toList());
        }
    }
}
