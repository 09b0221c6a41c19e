package dev.kaptan.observation.state;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.observation.timeline.ObjectFields;
import dev.kaptan.observation.timeline.RecordingStore;
import dev.kaptan.observation.timeline.Timeline;
import dev.kaptan.observation.timeline.TimelineEntry;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the objects that a user and the operator wrote, and masks what differs between runs. */
public final class FinalStateReader {

    private static final String MONTH = "(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]*";

    /** Times and dates as RFC 3339, RFC 1123, Go and Java print them, and Unix times. */
    private static final Pattern TIME =
            Pattern.compile(
                    String.join(
                            "|",
                            "(\\d{4}[-/]\\d\\d[-/]\\d\\d[T"
                                + " _])?(?<![\\d:])\\d\\d:\\d\\d:\\d\\d([.,]\\d+)?(Z|[+-]\\d\\d:?\\d\\d)?",
                            "\\d{4}[-/]\\d\\d[-/]\\d\\d([T ]\\d\\d:\\d\\dZ?)?",
                            "\\b((Mon|Tue|Wed|Thu|Fri|Sat|Sun),? )?(\\d\\d? "
                                    + MONTH
                                    + "|"
                                    + MONTH
                                    + " +\\d\\d?)\\b",
                            "\\bm=\\+\\d+\\.\\d+",
                            "\\b(1[7-9]|2[01])\\d{8}(\\d{3}){0,3}\\b"));

    private static final List<Map.Entry<Pattern, String>> MASKS =
            List.of(
                    Map.entry(
                            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}"),
                            "<uid>"),
                    Map.entry(TIME, "<time>"),
                    Map.entry(
                            Pattern.compile("\\b(10\\.(96|24[4-7])\\.\\d+|192\\.0\\.2)\\.\\d+\\b"),
                            "<ip>"),
                    Map.entry(Pattern.compile("kube-api-access-\\w{5}"), "kube-api-access-*"));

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

    /**
     * @param ignoredFields dotted paths by kind
     */
    public FinalStateReader(
            RecordingStore store,
            Timeline timeline,
            GeneratedNames names,
            Map<String, List<String>> ignoredFields) {
        this.store = store;
        this.timeline = timeline;
        this.names = names;
        this.ignoredFields = ignoredFields;
    }

    /** Returns whether a field is never compared. */
    public static boolean isVolatile(String path) {
        return VOLATILE_FIELD.matcher(path).matches();
    }

    public FinalState read() {
        var writesByKey =
                timeline.since(0).stream()
                        .filter(TimelineEntry.Write.class::isInstance)
                        .map(TimelineEntry.Write.class::cast)
                        .collect(
                                Collectors.groupingBy(
                                        TimelineEntry.Write::key,
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        var objects = new ArrayList<ObjectState>();
        writesByKey.forEach((key, all) -> {
            var entry = store.get(key);
            var writes = sinceCreation(all);
            if (entry != null && writes.stream().anyMatch(write -> !write.author().isComponent())) {
                var object = Json.parseObject(entry.value());
                var first = writes.getFirst();
                objects.add(
                        new ObjectState(
                                mask(ObjectFields.describe(object)),
                                fields(object),
                                ignored(object, writes),
                                first.before() == null ? first.client() : "",
                                object));
            }
        });
        return new FinalState(objects);
    }

    /** Drops the writes to earlier objects of the same name. */
    private static List<TimelineEntry.Write> sinceCreation(List<TimelineEntry.Write> writes) {
        int first = writes.size() - 1;
        while (first > 0 && writes.get(first).before() != null) {
            first--;
        }
        return writes.subList(first, writes.size());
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
                    } else if (!isVolatile(path)) {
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
        var masked = names.mask(text);
        for (var each : MASKS) {
            masked = each.getKey().matcher(masked).replaceAll(each.getValue());
        }
        return masked;
    }
}
