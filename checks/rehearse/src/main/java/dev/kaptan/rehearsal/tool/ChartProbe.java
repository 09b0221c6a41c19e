package dev.kaptan.rehearsal.tool;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.observation.timeline.ObjectFields;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.judge.Provenance;
import dev.kaptan.rehearsal.judge.Transition;
import dev.kaptan.service.Sha256;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds out where the differences between two versions come from, by rendering their charts again.
 */
public final class ChartProbe {

    private static final Pattern ASSIGNMENT =
            Pattern.compile("--set(?:-string)?=([\\w.-]+)=([^,{\\\\]*)");
    private static final int MAX_FIELDS = 3;

    /** A shorter value occurs in manifests by chance. */
    private static final int DISTINCT_LENGTH = 5;

    private final Tools tools;
    private final String kubernetesVersion;

    public ChartProbe(Tools tools, String kubernetesVersion) {
        this.tools = tools;
        this.kubernetesVersion = kubernetesVersion;
    }

    /**
     * @param old null if only its manifests are known
     */
    public Provenance examine(
            Version.@Nullable Chart old,
            Version.Chart next,
            Map<ObjectRef, Manifest> before,
            Map<ObjectRef, Manifest> after)
            throws IOException, InterruptedException {
        var generated = generatedKeys(next, before, after);
        if (old == null) {
            return new Provenance(Provenance.Author.UNKNOWN, generated, List.of());
        }
        if (contentOf(old).equals(contentOf(next))) {
            return new Provenance(Provenance.Author.USER, generated, List.of());
        }
        var oldValues = settings(old);
        var newValues = settings(next);
        var kept = new LinkedHashMap<>(newValues);
        kept.entrySet().retainAll(oldValues.entrySet());
        return new Provenance(
                oldValues.equals(newValues) ? Provenance.Author.CHART : Provenance.Author.UNKNOWN,
                generated,
                ignoredValues(
                        old,
                        next,
                        suspects(kept, fields(before.values()), fields(after.values()))));
    }

    /** The values of a chart that only wraps others are the user's. */
    private static Map<Path, String> contentOf(Version.Chart chart) throws IOException {
        var content = new TreeMap<Path, String>();
        try (var files = Files.walk(chart.path(), FileVisitOption.FOLLOW_LINKS)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                content.put(chart.path().relativize(file), Sha256.hexOfFile(file));
            }
        }
        if (content.keySet().stream().noneMatch(each -> each.startsWith("templates"))) {
            content.remove(Path.of("values.yaml"));
        }
        return content;
    }

    private Map<ObjectRef, Set<String>> generatedKeys(
            Version.Chart chart, Map<ObjectRef, Manifest> before, Map<ObjectRef, Manifest> after)
            throws IOException, InterruptedException {
        var changed =
                after.keySet().stream()
                        .filter(ref ->
                                ref.is("Secret")
                                        && before.containsKey(ref)
                                        && !dataOf(before.get(ref)).equals(dataOf(after.get(ref))))
                        .toList();
        var generated = new HashMap<ObjectRef, Set<String>>();
        var again =
                changed.isEmpty()
                        ? List.<Manifest>of()
                        : Objects.requireNonNullElse(render(chart), List.<Manifest>of());
        for (var ref : changed) {
            var other =
                    dataOf(
                            again.stream()
                                    .filter(each ->
                                            each.kind().equals("Secret")
                                                    && each.name().equals(ref.name()))
                                    .findFirst()
                                    .orElse(null));
            var data = dataOf(after.get(ref));
            data.entrySet().removeAll(other.entrySet());
            generated.put(ref, data.keySet());
        }
        return generated;
    }

    private static Map<String, JsonNode> dataOf(@Nullable Manifest secret) {
        var data = new HashMap<String, JsonNode>();
        if (secret != null) {
            Stream.of("data", "stringData")
                    .forEach(field -> secret.object().path(field).forEachEntry(data::put));
        }
        return data;
    }

    /** Returns the values that the user sets, and those that a chart sets for its subcharts. */
    private static Map<List<String>, JsonNode> settings(Version.Chart chart) throws IOException {
        JsonNode values =
                Charts.read(chart.path().resolve("values.yaml")) instanceof ObjectNode own
                        ? own.retain(Charts.subcharts(chart.path()))
                        : Json.object();
        for (var option : chart.values()) {
            if (option.startsWith("--values=")) {
                values =
                        Charts.merge(
                                values,
                                Charts.read(Path.of(option.substring("--values=".length()))));
            }
        }
        var leaves = new LinkedHashMap<List<String>, JsonNode>();
        addLeaves(List.of(), values, leaves);
        for (var option : chart.values()) {
            var assignment = ASSIGNMENT.matcher(option);
            if (assignment.matches()) {
                var text = assignment.group(2);
                leaves.put(
                        List.of(assignment.group(1).split("\\.", -1)),
                        text.matches("true|false|0|[1-9]\\d{0,8}")
                                ? Json.parse(text)
                                : StringNode.valueOf(text));
            }
        }
        return leaves;
    }

    private static void addLeaves(
            List<String> path, JsonNode node, Map<List<String>, JsonNode> leaves) {
        if (node.isObject()) {
            node.forEachEntry((key, value) ->
                    addLeaves(
                            Stream.concat(path.stream(), Stream.of(key)).toList(), value, leaves));
        } else if (!node.isNull() && !(node.isArray() && node.isEmpty())) {
            leaves.put(path, node);
        }
    }

    /**
     * Each suspect costs a run of Helm. A text that the old manifests show is one only if the new
     * ones show it less often. Any other value is one if more than versions have changed.
     */
    private static Map<List<String>, JsonNode> suspects(
            Map<List<String>, JsonNode> values,
            Map<String, String> before,
            Map<String, String> after) {
        boolean reshaped =
                !ObjectFields.differing(before, after).stream()
                        .allMatch(each ->
                                before.containsKey(each)
                                        && after.containsKey(each)
                                        && each.matches(
                                                ".*(metadata\\.(labels|annotations)\\..*|\\.image)"));
        var suspects = new LinkedHashMap<>(values);
        suspects.values()
                .removeIf(value -> {
                    var text = value.asString("");
                    long shown =
                            text.length() < DISTINCT_LENGTH || !value.isString()
                                    ? 0
                                    : before.values().stream()
                                            .filter(each -> each.contains(text))
                                            .count();
                    return shown == 0
                            ? !reshaped
                            : after.values().stream().filter(each -> each.contains(text)).count()
                                    >= shown;
                });
        return suspects;
    }

    /** A chart reads a value if another one changes its output. */
    private List<Provenance.IgnoredValue> ignoredValues(
            Version.Chart old, Version.Chart next, Map<List<String>, JsonNode> suspects)
            throws IOException, InterruptedException {
        var after = suspects.isEmpty() ? null : stableFields(next);
        if (after == null) {
            return List.of();
        }
        Rendering before = null;
        var ignored = new ArrayList<Provenance.IgnoredValue>();
        for (var suspect : suspects.entrySet()) {
            var path = suspect.getKey();
            var other = render(changed(next, path, suspect.getValue()));
            if (other == null || !after.differingIn(fields(other)).isEmpty()) {
                continue;
            }
            before = before == null ? stableFields(old) : before;
            var oldOther = render(changed(old, path, suspect.getValue()));
            var lost =
                    before == null || oldOther == null
                            ? List.<String>of()
                            : lostEffects(before, fields(oldOther), after.fields);
            if (!lost.isEmpty()) {
                int start =
                        path.size() > 1 && Charts.subcharts(next.path()).contains(path.getFirst())
                                ? 1
                                : 0;
                ignored.add(
                        new Provenance.IgnoredValue(
                                String.join(".", path.subList(start, path.size())),
                                start == 0 ? "" : path.getFirst(),
                                lost.stream()
                                        .sorted(
                                                Comparator.comparing(
                                                        each -> each.contains("metadata.")))
                                        .limit(MAX_FIELDS)
                                        .toList()));
            }
        }
        return ignored;
    }

    /**
     * Returns the fields that a value decided, unless the new chart gives most of them by itself.
     */
    private static List<String> lostEffects(
            Rendering before, Map<String, String> withOther, Map<String, String> after) {
        var decided =
                before.differingIn(withOther).stream()
                        .filter(each ->
                                !each.contains("template.metadata.annotations.")
                                        || !before.fields
                                                .getOrDefault(each, "")
                                                .matches("\"[0-9a-f]{32,}\""))
                        .toList();
        var lost =
                decided.stream()
                        .filter(each ->
                                !Objects.equals(before.fields.get(each), after.get(each))
                                        && (withOther.containsKey(each)
                                                || !after.containsKey(each)))
                        .toList();
        return lost.size() * 2 >= decided.size() ? lost : List.of();
    }

    /**
     * @param random the fields that differ each time
     */
    private record Rendering(Map<String, String> fields, Set<String> random) {

        Set<String> differingIn(Map<String, String> other) {
            var paths = ObjectFields.differing(fields, other);
            paths.removeAll(random);
            return paths;
        }
    }

    private @Nullable Rendering stableFields(Version.Chart chart)
            throws IOException, InterruptedException {
        var one = render(chart);
        var other = render(chart);
        return one == null || other == null
                ? null
                : new Rendering(fields(one), ObjectFields.differing(fields(one), fields(other)));
    }

    private Version.Chart changed(Version.Chart chart, List<String> path, JsonNode value)
            throws IOException {
        var values = Json.object();
        var parent =
                Json.ensureObject(values, path.subList(0, path.size() - 1).toArray(String[]::new));
        if (value.isBoolean()) {
            parent.put(path.getLast(), !value.asBoolean());
        } else if (value.isNumber()) {
            parent.put(path.getLast(), value.asLong(0) + 1);
        } else if (value.isArray()) {
            parent.putArray(path.getLast());
        } else {
            parent.put(path.getLast(), "x" + value.asString(""));
        }
        var options = new ArrayList<>(chart.values());
        options.removeIf(each ->
                each.matches("--set(-string)?=" + Pattern.quote(String.join(".", path)) + "=.*"));
        options.add("--values=" + tools.write(List.of(values)));
        return chart.withValues(options);
    }

    private @Nullable List<Manifest> render(Version.Chart chart)
            throws IOException, InterruptedException {
        try {
            return tools.render(chart, kubernetesVersion);
        } catch (IllegalArgumentException refused) {
            return null;
        }
    }

    private static Map<String, String> fields(Collection<Manifest> manifests) {
        var fields = new HashMap<String, String>();
        manifests.stream()
                .filter(each ->
                        !each.source().equals(Transition.CRD_FOLDER)
                                && !Json.text(
                                                each.object(),
                                                "metadata",
                                                "annotations",
                                                "helm.sh/hook")
                                        .startsWith("test"))
                .forEach(each ->
                        ObjectFields.of(each.object())
                                .forEach((path, value) ->
                                        fields.put(
                                                each.kind() + "/" + each.name() + " " + path,
                                                value)));
        return fields;
    }
}
