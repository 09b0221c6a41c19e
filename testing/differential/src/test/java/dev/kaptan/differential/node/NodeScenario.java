package dev.kaptan.differential.node;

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
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A Pod and the steps that follow, in the format of {@code node/README.md}.
 *
 * @param file the name of its file, or {@code generated}
 * @param needsEngine whether the in-memory runtime cannot show its outcome
 */
record NodeScenario(String file, String title, boolean needsEngine, List<NodeStep> steps) {
    static final Path DIRECTORY = Path.of("node");

    /** One action, written {@code VERB [ARGUMENT...]} with an optional body. */
    record NodeStep(String text, JsonNode body) {
        static NodeStep parse(JsonNode step) {
            var text = step.isObject() ? step.propertyNames().iterator().next() : step.asString();
            return new NodeStep(text, step.isObject() ? step.get(text) : Json.object());
        }

        String verb() {
            return word(0);
        }

        /** Returns a word of the text, or "" if it has fewer. */
        String word(int index) {
            var words = text.split(" ");
            return index < words.length ? words[index] : "";
        }

        boolean changesSource() {
            return Set.of("create", "update", "remove").contains(verb());
        }
    }

    /** Returns the scenarios of all files. */
    static List<NodeScenario> written() {
        try (var files = Files.list(DIRECTORY)) {
            var all = new ArrayList<NodeScenario>();
            for (var file :
                    files.filter(each -> each.toString().endsWith(".yaml")).sorted().toList()) {
                var document = Yaml.parse(Files.readAllBytes(file));
                var name = file.getFileName().toString().replace(".yaml", "");
                document.path("scenarios")
                        .forEachEntry((title, steps) -> all.add(of(name, title, false, steps)));
                document.path("needEngine")
                        .forEachEntry((title, steps) -> all.add(of(name, title, true, steps)));
            }
            return all;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static NodeScenario of(String file, String title, boolean needsEngine, JsonNode steps) {
        return new NodeScenario(
                file, title, needsEngine, steps.valueStream().map(NodeStep::parse).toList());
    }

    /**
     * Returns the written scenarios and the generated ones of {@code -Dkaptan.node.seeds=FROM-TO}
     * whose names contain a match of {@code -Dkaptan.scenarios}.
     */
    static List<NodeScenario> selected() {
        return selected(KubeletRecordings.COMMITTED_SEEDS);
    }

    /** The same, with so many generated scenarios unless the property names others. */
    static List<NodeScenario> selected(int generated) {
        var selected = Pattern.compile(System.getProperty("kaptan.scenarios", ""));
        var seeds = System.getProperty("kaptan.node.seeds", "1-" + generated);
        var range = seeds.split("-");
        return Stream.concat(
                        written().stream(),
                        ScenarioGenerator.seeds(
                                Integer.parseInt(range[0]), Integer.parseInt(range[1]))
                                .stream())
                .filter(scenario -> selected.matcher(scenario.name()).find())
                .toList();
    }

    String name() {
        return file + ": " + title;
    }

    /**
     * Returns the differences that have no stated reason, each at the step where it first shows.
     */
    List<Difference> compare(
            KubernetesRelease release, List<Observation> kubelet, List<Observation> kaptan) {
        var byPath = new LinkedHashMap<String, Difference>();
        for (int step = 0; step < steps.size(); step++) {
            compare(release, step, kubelet.get(step), kaptan.get(step))
                    .forEach(found -> byPath.putIfAbsent(found.path(), found));
        }
        return List.copyOf(byPath.values());
    }

    List<Difference> compare(
            KubernetesRelease release, int step, Observation kubelet, Observation kaptan) {
        var name = "node %s, step %d (%s)".formatted(name(), step + 1, steps.get(step).text());
        var differences = kubelet.compareWith(InMemoryNode.complete(kaptan, kubelet), name);
        return AcceptedDifferences.unexplained(
                release, differences.stream().filter(found -> !isMissedState(found)).toList());
    }

    /** The kubelet may never write a container's state that lasts only a second or two. */
    private static boolean isMissedState(Difference found) {
        var kubelet = List.of(found.upstream().split(", "));
        return found.path().endsWith(".history")
                && Stream.of(found.kaptan().split(", "))
                        .filter(kubelet::contains)
                        .toList()
                        .equals(kubelet);
    }
}
