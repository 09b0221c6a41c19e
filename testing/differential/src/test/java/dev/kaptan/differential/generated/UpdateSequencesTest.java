package dev.kaptan.differential.generated;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.differential.AcceptedDifferences;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Difference;
import dev.kaptan.differential.KaptanControlPlane;
import dev.kaptan.differential.Observation;
import dev.kaptan.differential.Recordings;
import dev.kaptan.differential.ReplayServer;
import dev.kaptan.differential.UpstreamControlPlane;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Changes each example in seeded sequences of writes, and compares what each write does to the
 * stored object. {@code -Dkaptan.sequences.seed} and {@code -Dkaptan.sequences.count} choose
 * others.
 */
class UpdateSequencesTest {

    private static final long SEED = Long.getLong("kaptan.sequences.seed", 1);
    private static final int SEQUENCES = Integer.getInteger("kaptan.sequences.count", 3);
    private static final int STEPS = 12;

    /** The API server's own controllers write these kinds, at times that a test cannot control. */
    private static final Set<String> RECONCILED =
            Set.of(
                    "APIService",
                    "CustomResourceDefinition",
                    "FlowSchema",
                    "Namespace",
                    "ServiceCIDR");

    /** A step with upstream's result. */
    private record Recorded(UpdateStep step, Observation result) {

        static Recorded of(JsonNode line) {
            var leaves = new TreeMap<String, String>();
            line.get("result").forEachEntry((path, value) -> leaves.put(path, value.asString()));
            return new Recorded(UpdateStep.of(line), new Observation(leaves));
        }

        JsonNode toJson() {
            var line = step.toJson();
            result.leaves().forEach(line.putObject("result")::put);
            return line;
        }
    }

    static List<Recordings> recordings() {
        return Recordings.of("sequences");
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void kaptanHasUpstreamsRecordedResults(Recordings recordings, @TempDir Path directory)
            throws Exception {
        var release = recordings.release();
        var differences = new ArrayList<Difference>();
        try (var kaptan = ReplayServer.start(release, directory)) {
            for (var example : examples(release)) {
                var name = "sequences/" + example.id();
                if (!recordings.ownLines(name).isEmpty()) {
                    new ExampleSession(kaptan.client(), example);
                    var steps = recordings.read(name).stream().map(Recorded::of).toList();
                    differences.addAll(replay(release, kaptan.client(), example, steps));
                }
            }
        }
        AcceptedDifferences.requireExplained(release, differences);
    }

    @Test
    @Tag("nightly")
    void kaptanHasUpstreamsResults(@TempDir Path directory) throws Exception {
        var release = UpstreamControlPlane.release();
        var differences = new ArrayList<Difference>();
        try (var upstream = UpstreamControlPlane.start(directory);
                var kaptan = new KaptanControlPlane(release)) {
            var generator = new CaseGenerator(new Schemas(upstream.client()));
            for (var example : examples(release)) {
                new ExampleSession(upstream.client(), example);
                new ExampleSession(kaptan.client(), example);
                var cases = generator.plausible(example);
                var random = new SplittableRandom(SEED + example.name().hashCode());
                for (int i = 0; i < SEQUENCES; i++) {
                    var writes =
                            Stream.generate(() -> UpdateStep.random(cases, random))
                                    .limit(STEPS)
                                    .toList();
                    var steps = record(upstream.client(), example, writes);
                    var found = replay(release, kaptan.client(), example, steps);
                    if (found.stream().anyMatch(UpdateSequencesTest::dependsOnTime)) {
                        awaitNextSecond();
                        steps = record(upstream.client(), example, writes);
                        awaitNextSecond();
                        found = replay(release, kaptan.client(), example, steps);
                    }
                    if (i == 0) {
                        new Recordings(release)
                                .offer(
                                        "sequences/" + example.id(),
                                        steps.stream().map(Recorded::toJson).toList());
                    }
                    differences.addAll(found);
                }
            }
        }
        AcceptedDifferences.requireExplained(release, differences);
    }

    private static List<Example> examples(KubernetesRelease release) throws IOException {
        return Example.servedBy(release).stream()
                .filter(example -> !example.isCreateOnly() && !RECONCILED.contains(example.kind()))
                .toList();
    }

    /**
     * Managed fields are sorted by their time in seconds, and a new order is a change. So a write
     * may be a no-op only if the sequence fits into one second.
     */
    private static boolean dependsOnTime(Difference difference) {
        return Stream.of("managedFields", "resourceVersion").anyMatch(difference.path()::contains);
    }

    private static void awaitNextSecond() throws InterruptedException {
        Thread.sleep(1000 - System.currentTimeMillis() % 1000);
    }

    private static List<Recorded> record(
            ApiClient upstream, Example example, List<UpdateStep> writes) {
        try (var sequence = new UpdateSequence(upstream, example)) {
            return writes.stream().map(step -> new Recorded(step, sequence.run(step))).toList();
        }
    }

    /**
     * Returns the unexplained differences of the first step that has any. An accepted difference of
     * the same single write also ends the sequence, because the objects may differ from then on.
     */
    private static List<Difference> replay(
            KubernetesRelease release, ApiClient kaptan, Example example, List<Recorded> steps) {
        var history = new ArrayList<UpdateStep>();
        try (var sequence = new UpdateSequence(kaptan, example)) {
            for (var recorded : steps) {
                history.add(recorded.step());
                var found =
                        CaseRecording.compare(
                                recorded.result(),
                                sequence.run(recorded.step()),
                                "generated " + example.name() + " " + recorded.step().change());
                var unexplained = AcceptedDifferences.unexplained(release, found);
                boolean isRejectedByBoth =
                        found.stream().allMatch(each -> each.path().startsWith("causes."));
                if (!unexplained.isEmpty() || !isRejectedByBoth) {
                    return unexplained.stream()
                            .map(each ->
                                    new Difference(
                                            "sequence " + example.name() + " " + history,
                                            each.path(),
                                            each.upstream(),
                                            each.kaptan()))
                            .toList();
                }
                if (recorded.result().leaves().containsKey("reason")) {
                    history.removeLast();
                }
            }
        }
        return List.of();
    }
}
