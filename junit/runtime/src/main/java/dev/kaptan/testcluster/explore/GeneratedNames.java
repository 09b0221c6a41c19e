package dev.kaptan.testcluster.explore;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.exploration.timeline.Timeline;
import dev.kaptan.exploration.timeline.TimelineEntry;

import tools.jackson.databind.JsonNode;

import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The names that the API server generated in a run, with their prefixes. Thread-safe. */
final class GeneratedNames {

    private final Timeline timeline;
    private final Map<String, String> prefixes =
            new TreeMap<>(
                    Comparator.comparingInt(String::length)
                            .reversed()
                            .thenComparing(Comparator.naturalOrder()));
    private long position;

    GeneratedNames(Timeline timeline) {
        this.timeline = timeline;
    }

    /** Replaces the random suffix of every generated name in a text. */
    synchronized String mask(String text, String replacement) {
        readNewCreations();
        var masked = text;
        for (var each : prefixes.entrySet()) {
            masked = masked.replace(each.getKey(), each.getValue() + replacement);
        }
        return masked;
    }

    private void readNewCreations() {
        long end = timeline.position();
        if (end == position) {
            return;
        }
        for (var entry : timeline.since(position)) {
            if (entry instanceof TimelineEntry.Write write && write.before() == null) {
                add(write.object().path("metadata"));
            }
        }
        position = end;
    }

    /** StatefulSet Pods have a generateName too, but their names end in an ordinal. */
    private void add(JsonNode metadata) {
        var prefix = Json.text(metadata, "generateName");
        var name = Json.text(metadata, "name");
        if (!prefix.isEmpty() && !name.matches(Pattern.quote(prefix) + "\\d{1,4}")) {
            prefixes.put(name, prefix);
        }
    }
}
