package dev.kaptan.testcluster.explore;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.exploration.timeline.ObjectFields;
import dev.kaptan.exploration.timeline.RecordingStore;
import dev.kaptan.exploration.timeline.Timeline;
import dev.kaptan.exploration.timeline.TimelineEntry;
import dev.kaptan.junit.internal.FinalState;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the objects that a test and its operator wrote, and masks what differs between runs. */
final class FinalStateReader {

    private static final Map<Pattern, String> MASKS =
            Map.of(
                    Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}"), "<uid>",
                    Pattern.compile(
                                    "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d(:\\d\\d)?(\\.\\d+)?(Z|[+-]\\d\\d:?\\d\\d)?"),
                            "<time>",
                    Pattern.compile("\\b(10\\.(96|24[4-7])\\.\\d+|192\\.0\\.2)\\.\\d+\\b"), "<ip>",
                    Pattern.compile("kube-api-access-\\w{5}"), "kube-api-access-*");

    /**
     * Allocated ports, copied resourceVersions, and the Java Operator SDK's note on its own writes.
     */
    private static final Pattern VOLATILE_FIELD =
            Pattern.compile(
                    ".*\\.(nodePort|healthCheckNodePort|resourceVersion|javaoperatorsdk\\.io/previous)");

    private final RecordingStore store;
    private final Timeline timeline;
    private final GeneratedNames names;
    private final Map<String, List<String>> ignoredFields;

    FinalStateReader(
            RecordingStore store,
            Timeline timeline,
            GeneratedNames names,
            Map<String, List<String>> ignoredFields) {
        this.store = store;
        this.timeline = timeline;
        this.names = names;
        this.ignoredFields = ignoredFields;
    }

    FinalState read() {
        var writesByKey =
                timeline.since(0).stream()
                        .filter(TimelineEntry.Write.class::isInstance)
                        .map(TimelineEntry.Write.class::cast)
                        .collect(Collectors.groupingBy(TimelineEntry.Write::key));
        var objects = new HashMap<String, List<FinalState.ObjectState>>();
        writesByKey.forEach((key, writes) -> {
            var entry = store.get(key);
            if (entry != null && writes.stream().anyMatch(write -> !write.author().isComponent())) {
                var object = Json.parseObject(entry.value());
                objects.computeIfAbsent(
                                mask(ObjectFields.describe(object)), any -> new ArrayList<>())
                        .add(new FinalState.ObjectState(fields(object), ignored(object, writes)));
            }
        });
        return new FinalState(objects);
    }

    private Map<String, String> fields(ObjectNode object) {
        var generation = object.path("metadata").path("generation").toString();
        var fields = new HashMap<String, String>();
        ObjectFields.of(object)
                .forEach((path, value) -> {
                    if (path.endsWith(".observedGeneration")) {
                        fields.put(
                                mask(path),
                                value.equals(generation)
                                        ? "the current generation"
                                        : "an old generation");
                    } else if (!VOLATILE_FIELD.matcher(path).matches()) {
                        // Items with generated names share a path, so their values are combined in
                        // order.
                        fields.merge(
                                mask(path),
                                mask(value),
                                (one, other) ->
                                        Stream.of((one + ", " + other).split(", "))
                                                .sorted()
                                                .collect(Collectors.joining(", ")));
                    }
                });
        return fields;
    }

    /** Returns the user's exclusions, and the fields that the cluster's components have changed. */
    private Set<String> ignored(ObjectNode object, List<TimelineEntry.Write> writes) {
        var paths = new HashSet<>(ignoredFields.getOrDefault(Json.text(object, "kind"), List.of()));
        writes.stream()
                .filter(write -> write.author().isComponent() && write.before() != null)
                .flatMap(write -> write.changes().keySet().stream())
                .forEach(path ->
                        paths.add(
                                path.startsWith("status.")
                                        ? "status"
                                        : path.replaceAll("\\[.*", "")));
        return paths;
    }

    private String mask(String text) {
        var masked = names.mask(text, "*");
        for (var each : MASKS.entrySet()) {
            masked = each.getKey().matcher(masked).replaceAll(each.getValue());
        }
        return masked;
    }
}
