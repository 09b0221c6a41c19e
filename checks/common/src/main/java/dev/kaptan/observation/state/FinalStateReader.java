package dev.kaptan.observation.state;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.observation.gateway.ClusterGateway;
import dev.kaptan.observation.timeline.ObjectFields;
import dev.kaptan.observation.timeline.TimelineEntry;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives a {@link FinalState} from a timeline alone, and masks what differs between runs. It takes
 * the timeline in parts, so that only changed objects are read again. Not thread-safe.
 */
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
                            Pattern.compile(
                                    "\\b(10\\.(96|98|24[4-7])\\.\\d+|192\\.0\\.2)\\.\\d+\\b"),
                            "<ip>"),
                    Map.entry(Pattern.compile("\\b127\\.0\\.0\\.1:\\d{5}\\b"), "127.0.0.1:<port>"),
                    Map.entry(Pattern.compile("kube-api-access-\\w{5}"), "kube-api-access-*"));

    /**
     * Allocated ports, copied resourceVersions, a DaemonSet's count of its templates, and the Java
     * Operator SDK's note on its own writes.
     */
    private static final Pattern VOLATILE_FIELD =
            Pattern.compile(
                    ".*\\.(nodePort|healthCheckNodePort|resourceVersion|daemonset\\.template\\.generation|javaoperatorsdk\\.io/previous)");

    private final GeneratedNames names;
    private final Map<String, List<String>> ignoredFields;
    private final Map<String, List<TimelineEntry.Write>> writesByKey = new LinkedHashMap<>();
    private final Map<String, ObjectState> current = new HashMap<>();
    private final Map<String, ObjectState> initial = new HashMap<>();

    /**
     * @param ignoredFields dotted paths by kind
     */
    public FinalStateReader(Variation variation, Map<String, List<String>> ignoredFields) {
        names = new GeneratedNames(variation);
        this.ignoredFields = ignoredFields;
    }

    /** Returns whether a field is never compared. */
    public static boolean isVolatile(String path) {
        return VOLATILE_FIELD.matcher(path).matches();
    }

    /** A large CRD costs more to read than all other objects. */
    static boolean isCrd(TimelineEntry.Write write) {
        return write.key().contains("/customresourcedefinitions/");
    }

    private static boolean isByClient(TimelineEntry.Write write) {
        return !write.author().isComponent() && !write.client().equals(ClusterGateway.SETUP);
    }

    /** Continues the timeline. */
    public FinalStateReader add(List<TimelineEntry> entries) {
        if (names.add(entries)) {
            current.clear();
        }
        for (var entry : entries) {
            if (entry instanceof TimelineEntry.Write write
                    && (isByClient(write) || !isCrd(write))) {
                writesByKey.computeIfAbsent(write.key(), any -> new ArrayList<>()).add(write);
                current.remove(write.key());
            }
        }
        return this;
    }

    /** Continues the timeline, and returns each version that its writes give an object. */
    public List<ObjectState> versions(List<TimelineEntry> entries) {
        var versions = new ArrayList<ObjectState>();
        for (var entry : entries) {
            add(List.of(entry));
            if (entry instanceof TimelineEntry.Write write
                    && isByClient(write)
                    && !write.isDeletion()) {
                versions.add(stateAfter(Objects.requireNonNull(writesByKey.get(write.key()))));
            }
        }
        return versions;
    }

    /** Returns the state at the end of the timeline so far. */
    public FinalState read() {
        var objects = new ArrayList<ObjectState>();
        var background = new ArrayList<ObjectState>();
        var earlier = new ArrayList<ObjectState>();
        writesByKey.forEach((key, writes) -> {
            if (!writes.getFirst().isCreation()
                    && writes.stream().anyMatch(FinalStateReader::isByClient)) {
                earlier.add(
                        initial.computeIfAbsent(
                                key, any -> state(writes.getFirst().previous(), List.of(), 0)));
            }
            if (!writes.getLast().isDeletion()) {
                var state = current.computeIfAbsent(key, any -> stateAfter(writes));
                boolean compared =
                        state.kind().equals("PersistentVolumeClaim")
                                || sinceCreation(writes).stream()
                                        .anyMatch(FinalStateReader::isByClient);
                (compared ? objects : background).add(state);
            }
        });
        return new FinalState(objects, background, earlier);
    }

    private ObjectState stateAfter(List<TimelineEntry.Write> writes) {
        return state(
                writes.getLast().object(),
                sinceCreation(writes),
                (int) writes.stream().filter(TimelineEntry.Write::isCreation).count());
    }

    private ObjectState state(ObjectNode object, List<TimelineEntry.Write> writes, int creations) {
        return new ObjectState(
                mask(ObjectFields.describe(object)),
                fields(object),
                ignored(object, writes),
                writes.isEmpty() || !writes.getFirst().isCreation()
                        ? ""
                        : writes.getFirst().client(),
                creations,
                object);
    }

    /** Drops the writes to earlier objects of the same name. */
    private static List<TimelineEntry.Write> sinceCreation(List<TimelineEntry.Write> writes) {
        int first = writes.size() - 1;
        while (first > 0 && !writes.get(first).isCreation()) {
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
                .filter(write -> write.author().isComponent() && !write.isCreation())
                .flatMap(write -> write.changedPaths().stream())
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
