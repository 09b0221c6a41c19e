package dev.kaptan.differential.scenario;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.differential.Observation;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Converts the observations of a scenario to lines of a recording and back. A line holds what one
 * step changed. Its paths are nested at their dots, so that their common beginnings appear once.
 */
public final class ScenarioRecording {
    /** How many of the first scenarios of each file are recorded. */
    private static final int PER_FILE = 2;

    /** The key of the value of a path that other paths continue. */
    private static final String OWN_VALUE = "=";

    private static final Observation NOTHING = new Observation(new TreeMap<>());

    private ScenarioRecording() {}

    /** Returns the recorded scenarios, in an order in which they can run. */
    static List<Scenario> selection() {
        return Scenario.byFile().stream()
                .flatMap(file -> file.stream().limit(PER_FILE))
                .sorted(Comparator.comparing(Scenario::createsNodes))
                .toList();
    }

    static String name(Scenario scenario) {
        return "scenarios/"
                + scenario.name().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    }

    public static List<ObjectNode> toLines(List<Observation> observations) {
        var lines = new ArrayList<ObjectNode>();
        var previous = NOTHING;
        for (var observation : observations) {
            var line = Json.object();
            observation
                    .changesFrom(previous)
                    .forEach((path, value) ->
                            Json.ensureObject(line, path.split("\\.", -1)).put(OWN_VALUE, value));
            lines.add((ObjectNode) collapse(line));
            previous = observation;
        }
        return lines;
    }

    private static JsonNode collapse(ObjectNode node) {
        if (node.size() == 1 && node.has(OWN_VALUE)) {
            return node.get(OWN_VALUE);
        }
        var collapsed = Json.object();
        node.forEachEntry((key, child) ->
                collapsed.set(key, child instanceof ObjectNode inner ? collapse(inner) : child));
        return collapsed;
    }

    public static List<Observation> fromLines(List<? extends JsonNode> lines) {
        var observations = new ArrayList<Observation>();
        for (var line : lines) {
            var changes = new HashMap<String, String>();
            line.forEachEntry((key, child) -> flatten(key, child, changes));
            observations.add(
                    (observations.isEmpty() ? NOTHING : observations.getLast()).with(changes));
        }
        return observations;
    }

    private static void flatten(String path, JsonNode node, Map<String, String> changes) {
        if (node.isString()) {
            changes.put(path, node.asString());
        }
        node.forEachEntry((key, child) ->
                flatten(key.equals(OWN_VALUE) ? path : path + "." + key, child, changes));
    }
}
