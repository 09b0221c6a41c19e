package dev.kaptan.differential.scenario;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.differential.AcceptedDifferences;
import dev.kaptan.differential.Difference;
import dev.kaptan.differential.Observation;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * A sequence of steps from a file in {@code scenarios/}, whose README describes the format.
 *
 * @param observed the templates whose objects are compared after each step
 * @param countsNodes whether the outcome depends on all Nodes of the cluster
 */
record Scenario(
        String file, String title, List<Template> observed, boolean countsNodes, List<Step> steps) {
    static final Path DIRECTORY = Path.of("scenarios");

    /** Creates the Nodes that all other scenarios share. */
    static final Scenario SETUP = read(DIRECTORY.resolve("shared/setup.yaml")).getFirst();

    /** Returns the scenarios of each file. */
    static List<List<Scenario>> byFile() {
        try (var files = Files.list(DIRECTORY)) {
            return files.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .map(Scenario::read)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Scenario> read(Path file) {
        var document = readYaml(file);
        var name = file.getFileName().toString().replace(".yaml", "");
        var observed =
                Json.strings(document.required("observe")).stream().map(Template::named).toList();
        boolean countsNodes = document.path("countsNodes").asBoolean(false);
        return document.required("scenarios")
                .propertyStream()
                .map(each ->
                        new Scenario(
                                name,
                                each.getKey(),
                                observed,
                                countsNodes,
                                each.getValue().valueStream().map(Step::parse).toList()))
                .toList();
    }

    static JsonNode readYaml(Path file) {
        try {
            return Yaml.parse(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String name() {
        return file + ": " + title;
    }

    /** Returns the name of the case that a step is, as accepted differences match it. */
    String caseName(int step) {
        return "scenario %s, step %d (%s)".formatted(name(), step + 1, steps.get(step).text());
    }

    boolean createsNodes() {
        return steps.stream()
                .anyMatch(step ->
                        step.verb().equals("create") && step.template().kind().equals("Node"));
    }

    Duration totalWait() {
        return steps.stream().map(Step::waitTime).reduce(Duration.ZERO, Duration::plus);
    }

    /**
     * Returns the differences that have no stated reason, each at the step where it first shows.
     */
    List<Difference> compare(
            KubernetesRelease release, List<Observation> upstream, List<Observation> kaptan) {
        var bySummary = new LinkedHashMap<String, Difference>();
        for (int step = 0; step < steps.size(); step++) {
            compare(release, step, upstream.get(step), kaptan.get(step))
                    .forEach(found -> bySummary.putIfAbsent(found.summary(), found));
        }
        return List.copyOf(bySummary.values());
    }

    List<Difference> compare(
            KubernetesRelease release, int step, Observation upstream, Observation kaptan) {
        return AcceptedDifferences.unexplained(
                release, upstream.compareWith(kaptan, caseName(step)));
    }
}
