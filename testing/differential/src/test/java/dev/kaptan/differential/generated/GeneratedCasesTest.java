package dev.kaptan.differential.generated;

import dev.kaptan.differential.AcceptedDifferences;
import dev.kaptan.differential.Difference;
import dev.kaptan.differential.KaptanControlPlane;
import dev.kaptan.differential.Recordings;
import dev.kaptan.differential.UpstreamControlPlane;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Sends the generated cases to kube-apiserver and to Kaptan. */
class GeneratedCasesTest {
    /** All cases take several minutes, so the sample has one in so many. */
    private static final int SAMPLE = 7;

    @TempDir private Path directory;

    @Test
    @Tag("nightly")
    void aSampleHasUpstreamsResults() throws Exception {
        compare(
                (_, all) ->
                        all.stream()
                                .filter(each ->
                                        each.edits().isEmpty()
                                                || Math.floorMod(each.toString().hashCode(), SAMPLE)
                                                        == 0)
                                .toList(),
                recording -> {});
    }

    @Test
    @Tag("nightly")
    void allHaveUpstreamsResults() throws Exception {
        var seen = new HashSet<>();
        compare(
                (_, all) -> all,
                recording ->
                        Recordings.ofUpstream()
                                .offer(
                                        recording.example().recordingName(),
                                        recording.select(seen).toLines()));
    }

    /**
     * These have every error and warning of the oldest and the newest release, so they suit one in
     * between.
     */
    @Test
    @Tag("nightly")
    void theRecordedOnesHaveUpstreamsResults() throws Exception {
        compare(
                (example, _) ->
                        Recordings.of("generated").stream()
                                .filter(each -> each.has(example.recordingName()))
                                .flatMap(each -> each.read(example.recordingName()).stream())
                                .map(Case::of)
                                .distinct()
                                .toList(),
                recording -> {});
    }

    /** Kaptan runs one example while upstream runs the next. */
    private void compare(
            BiFunction<Example, Collection<Case>, Collection<Case>> selector,
            Consumer<CaseRecording> recorder)
            throws Exception {
        var comparisons = new ArrayList<CompletableFuture<List<Difference>>>();
        try (var upstream = UpstreamControlPlane.start(directory);
                var kaptan = new KaptanControlPlane(UpstreamControlPlane.release());
                var thread = Executors.newSingleThreadExecutor()) {
            var generator = new CaseGenerator(new Schemas(upstream.client()));
            for (var example : Example.servedBy(UpstreamControlPlane.release())) {
                var cases = selector.apply(example, generator.generate(example));
                var recording = CaseRecording.run(upstream.client(), example, cases);
                recorder.accept(recording);
                comparisons.add(
                        CompletableFuture.supplyAsync(
                                () -> recording.compareWith(kaptan.client()), thread));
            }
        }
        AcceptedDifferences.requireExplained(
                UpstreamControlPlane.release(),
                comparisons.stream().flatMap(each -> each.join().stream()).toList());
    }
}
