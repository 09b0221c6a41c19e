package dev.kaptan.junit.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The objects that a test and its operator wrote, without generated names, UIDs and timestamps.
 *
 * @param objects all objects with the same description, such as {@code Pod default/web-*}
 */
public record FinalState(Map<String, List<ObjectState>> objects) {

    /**
     * One object.
     *
     * @param fields the scalar values by dotted path
     * @param ignored the paths that are not compared, together with everything below them
     */
    public record ObjectState(Map<String, String> fields, Set<String> ignored) {}

    /** Returns one line for each missing or unexpected object and each different field. */
    public List<String> differencesFrom(FinalState expected) {
        var names = new TreeSet<>(objects.keySet());
        names.addAll(expected.objects.keySet());
        var lines = new ArrayList<String>();
        for (var name : names) {
            lines.addAll(
                    compare(
                            name,
                            expected.objects.getOrDefault(name, List.of()),
                            objects.getOrDefault(name, List.of())));
        }
        return lines;
    }

    private static List<String> compare(
            String name, List<ObjectState> expected, List<ObjectState> actual) {
        if (expected.size() != actual.size()) {
            return List.of(
                    "%s: expected %d, found %d".formatted(name, expected.size(), actual.size()));
        }
        var unmatched = new ArrayList<>(actual);
        var missing = new ArrayList<ObjectState>();
        for (var each : expected) {
            unmatched.stream()
                    .filter(other -> compare(name, each, other).isEmpty())
                    .findFirst()
                    .ifPresentOrElse(unmatched::remove, () -> missing.add(each));
        }
        return IntStream.range(0, missing.size())
                .boxed()
                .flatMap(i -> compare(name, missing.get(i), unmatched.get(i)).stream())
                .toList();
    }

    private static List<String> compare(String name, ObjectState expected, ObjectState actual) {
        var paths = new TreeSet<>(expected.fields.keySet());
        paths.addAll(actual.fields.keySet());
        return paths.stream()
                .filter(path -> !isIgnored(path, expected) && !isIgnored(path, actual))
                .filter(path -> !Objects.equals(expected.fields.get(path), actual.fields.get(path)))
                .map(path ->
                        "%s: %s: expected %s, found %s"
                                .formatted(
                                        name,
                                        path,
                                        expected.fields.getOrDefault(path, "nothing"),
                                        actual.fields.getOrDefault(path, "nothing")))
                .toList();
    }

    private static boolean isIgnored(String path, ObjectState object) {
        return object.ignored.stream()
                .anyMatch(root ->
                        path.equals(root)
                                || path.startsWith(root + ".")
                                || path.startsWith(root + "["));
    }
}
