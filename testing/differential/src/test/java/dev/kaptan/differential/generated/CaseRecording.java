package dev.kaptan.differential.generated;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Difference;
import dev.kaptan.differential.Observation;
import dev.kaptan.differential.Response;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Upstream's results for the cases of one example. An edited case is stored as the changes to the
 * result of its unedited one.
 */
record CaseRecording(Example example, Map<Case, Observation> results) {
    private static final Pattern SHOWN_OBJECT =
            Pattern.compile("^(\\w+ value): (null|\\{.*}|\\[.*])(?=: |$)");

    /** What differs between two instances of one error or warning. */
    private static final Pattern INSTANCE =
            Pattern.compile(
                    "\\[[^]]*]|\\\\?\".*?\\\\?\"|-?\\d+|spec\\.(jobTemplate\\.spec\\.)?template\\.");

    /** Runs the cases on a server. */
    static CaseRecording run(ApiClient server, Example example, Collection<Case> cases) {
        var session = new ExampleSession(server, example);
        var results = new LinkedHashMap<Case, Observation>();
        cases.forEach(each -> results.put(each, ExampleSession.observe(session.run(each))));
        return new CaseRecording(example, results);
    }

    static CaseRecording of(Example example, List<JsonNode> lines) {
        var results = new LinkedHashMap<Case, Observation>();
        for (var line : lines) {
            var recorded = Case.of(line);
            var changes = new TreeMap<String, String>();
            line.get("result").forEachEntry((path, value) -> changes.put(path, value.asString()));
            results.put(
                    recorded,
                    isRefusal(changes)
                            ? new Observation(changes)
                            : base(results, recorded).with(changes));
        }
        return new CaseRecording(example, results);
    }

    private static boolean isRefusal(Map<String, String> leaves) {
        return !leaves.getOrDefault("reason", Difference.ABSENT).equals(Difference.ABSENT);
    }

    private static Observation base(Map<Case, Observation> results, Case edited) {
        var base = edited.edits().isEmpty() ? null : results.get(edited.unedited());
        return base == null ? new Observation(new TreeMap<>()) : base;
    }

    CaseRecording only(Set<Case> cases) {
        var kept = new LinkedHashMap<>(results);
        kept.keySet().retainAll(cases);
        return new CaseRecording(example, kept);
    }

    List<ObjectNode> toLines() {
        var lines = new ArrayList<ObjectNode>();
        results.forEach((recorded, result) -> {
            var line = recorded.toJson();
            var leaves =
                    isRefusal(result.leaves())
                            ? result.leaves()
                            : result.changesFrom(base(results, recorded));
            leaves.forEach(line.putObject("result")::put);
            lines.add(line);
        });
        return lines;
    }

    /**
     * Runs the same cases on Kaptan. Two refusals are equal if they have the same code and a field
     * in common, and each such field has a message in common, because one error often causes more.
     */
    List<Difference> compareWith(ApiClient kaptan) {
        var theirs = run(kaptan, example, results.keySet()).results();
        var differences = new ArrayList<Difference>();
        results.forEach((each, upstream) ->
                differences.addAll(
                        compare(
                                upstream,
                                theirs.get(each),
                                "generated " + example.name() + " " + each)));
        return differences;
    }

    static List<Difference> compare(Observation upstream, Observation kaptan, String name) {
        boolean isSameCode = upstream.leaves().get("code").equals(kaptan.leaves().get("code"));
        if (isSameCode && !Collections.disjoint(causes(upstream), causes(kaptan))) {
            return upstream.compareWith(kaptan, name).stream()
                    .filter(CaseRecording::isInWording)
                    .toList();
        }
        if (isSameCode && causes(upstream).equals(causes(kaptan))) {
            return upstream.compareWith(kaptan, name);
        }
        return List.of(new Difference(name, "code", verdict(upstream), verdict(kaptan)));
    }

    private static boolean isInWording(Difference difference) {
        return (difference.path().startsWith("causes.") || difference.path().equals("message"))
                && !difference.upstream().equals(Difference.ABSENT)
                && !difference.kaptan().equals(Difference.ABSENT)
                && Collections.disjoint(
                        messages(difference.upstream()), messages(difference.kaptan()));
    }

    /**
     * Returns the first line of each message in a leaf. It omits the objects that a message shows,
     * which upstream prints with the field names of its internal Go types.
     */
    private static List<String> messages(String leaf) {
        return Stream.of(Json.parse(leaf).asString().split(Pattern.quote(Response.SEPARATOR)))
                .map(message -> message.lines().findFirst().orElse(""))
                .map(message -> SHOWN_OBJECT.matcher(message).replaceFirst("$1: <object>"))
                .toList();
    }

    private static String verdict(Observation result) {
        return result.leaves().get("code") + (causes(result).isEmpty() ? "" : " " + causes(result));
    }

    private static Set<String> causes(Observation result) {
        return result.leaves().subMap("causes.", "causes/").keySet();
    }

    /**
     * Returns the unedited cases, and the first case of each result that is new to {@code seen}: of
     * each cause, each message and each warning.
     */
    CaseRecording select(Set<Object> seen) {
        var selected = new LinkedHashMap<Case, Observation>();
        results.forEach((each, result) -> {
            boolean isNew = false;
            for (var leaf : result.leaves().entrySet()) {
                if (leaf.getKey().matches("(?s)(causes|warnings)\\..*")) {
                    isNew |= seen.add(INSTANCE.matcher(leaf.getKey()).replaceAll(""));
                }
                if (leaf.getKey().matches("(?s)causes\\..*|message")) {
                    // The same message for a field of the same name is the same rule.
                    var field =
                            INSTANCE.matcher(leaf.getKey())
                                    .replaceAll("")
                                    .replaceFirst(".*\\.", "");
                    isNew |=
                            seen.add(
                                    field
                                            + INSTANCE.matcher(messages(leaf.getValue()).getFirst())
                                                    .replaceAll(""));
                }
            }
            if (isNew || each.edits().isEmpty()) {
                selected.put(each, result);
            }
        });
        return new CaseRecording(example, selected);
    }
}
