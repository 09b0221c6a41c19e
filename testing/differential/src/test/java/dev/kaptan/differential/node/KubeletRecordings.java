package dev.kaptan.differential.node;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.differential.Observation;
import dev.kaptan.differential.Recordings;
import dev.kaptan.differential.scenario.ScenarioRecording;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the kubelet did in each scenario. A file has a line for each scenario, with the leaves that
 * each step changed. Seeds beyond the committed ones are kept in the build directory.
 */
final class KubeletRecordings {
    static final int COMMITTED_SEEDS = 200;

    private final Recordings recordings;
    private final Path otherSeeds;

    private final Set<String> committed =
            Stream.concat(
                            NodeScenario.written().stream(),
                            ScenarioGenerator.seeds(1, COMMITTED_SEEDS).stream())
                    .map(NodeScenario::name)
                    .collect(Collectors.toSet());
    private final Map<Path, Map<String, JsonNode>> files = new HashMap<>();

    KubeletRecordings(Recordings recordings) {
        this.recordings = recordings;
        otherSeeds = Path.of("target/node-recordings", recordings + ".jsonl");
    }

    static KubeletRecordings newest() {
        return new KubeletRecordings(Recordings.of("node").getFirst());
    }

    KubernetesRelease release() {
        return recordings.release();
    }

    /** Returns the observation after each step, or nothing if these steps were not recorded. */
    synchronized Optional<List<Observation>> of(NodeScenario scenario) {
        return Optional.ofNullable(lines(file(scenario)).get(scenario.title()))
                .filter(line -> line.path("checksum").asInt(0) == checksum(scenario))
                .map(line -> ScenarioRecording.fromLines(line.get("steps").valueStream().toList()));
    }

    List<Observation> require(NodeScenario scenario) {
        return of(scenario)
                .orElseThrow(() ->
                        new AssertionError(
                                "record it with KubeletComparisonTest: " + scenario.name()));
    }

    /** Replaces a recording; a committed one only with {@code -Dkaptan.rewrite=golden}. */
    synchronized void offer(NodeScenario scenario, List<Observation> observations) {
        var file = file(scenario);
        if (!file.equals(otherSeeds) && !Recordings.isRewriting()) {
            return;
        }
        var line = Json.object().put("title", scenario.title()).put("checksum", checksum(scenario));
        line.putArray("steps").addAll(ScenarioRecording.toLines(observations));
        var lines = lines(file);
        lines.put(scenario.title(), line);
        lines.keySet()
                .removeIf(title ->
                        !file.equals(otherSeeds)
                                && !committed.contains(scenario.file() + ": " + title));
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, lines.values().stream().map(JsonNode::toString).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int checksum(NodeScenario scenario) {
        return scenario.steps().stream().map(step -> step.text() + step.body()).toList().hashCode();
    }

    private Path file(NodeScenario scenario) {
        return committed.contains(scenario.name())
                ? recordings.file("node/" + scenario.file())
                : otherSeeds;
    }

    private Map<String, JsonNode> lines(Path file) {
        return files.computeIfAbsent(
                file,
                key -> {
                    var byTitle = new TreeMap<String, JsonNode>();
                    try {
                        if (Files.exists(file)) {
                            Files.readAllLines(file).stream()
                                    .map(Json::parse)
                                    .forEach(line -> byTitle.put(Json.text(line, "title"), line));
                        }
                        return byTitle;
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
    }
}
