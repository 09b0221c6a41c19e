package dev.kaptan.observation.state;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.observation.timeline.ObjectFields;
import dev.kaptan.observation.timeline.TextDiff;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What differs between runs without a fault, such as generated passwords. It compares states
 * without those parts. Immutable.
 */
public final class Variation {

    private static final Pattern NUMBER_OR_HASH = Pattern.compile("\\p{XDigit}{6,}|\\d+");

    /** The shortest part of a name that may be random. Shorter ones are indexes or words. */
    private static final int MIN_RANDOM_LENGTH = 4;

    /** Operators that make up more kinds of names than this are not deterministic. */
    private static final int MAX_NAME_TEMPLATES = 50;

    /** Compares everything. */
    public static final Variation NONE = new Variation();

    private final Set<String> fields = new TreeSet<>();
    private final Map<String, Set<Integer>> lines = new TreeMap<>();
    private final Map<String, Pattern> nameTemplates = new TreeMap<>();
    private final Set<String> stableNames = new HashSet<>();

    private Variation() {}

    private Variation copy() {
        var copy = new Variation();
        copy.fields.addAll(fields);
        lines.forEach((location, varying) -> copy.lines.put(location, new TreeSet<>(varying)));
        copy.nameTemplates.putAll(nameTemplates);
        copy.stableNames.addAll(stableNames);
        return copy;
    }

    /**
     * Returns the missing, unexpected and replaced objects and the different fields, sorted by
     * object.
     */
    public List<Difference> differences(FinalState expected, FinalState actual) {
        var old = expected.byName(actual);
        var now = actual.byName(expected);
        return Stream.concat(expected.names(), actual.names())
                .distinct()
                .sorted()
                .flatMap(name ->
                        compare(
                                name,
                                old.getOrDefault(name, List.of()),
                                now.getOrDefault(name, List.of()))
                                .stream())
                .toList();
    }

    /** Pairs each expected object with the closest actual one, exact matches first. */
    private List<Difference> compare(
            String name, List<ObjectState> expected, List<ObjectState> actual) {
        if (expected.size() != actual.size()) {
            return List.of(new Difference.Count(name, expected.size(), actual.size()));
        }
        var unmatched = new ArrayList<>(actual);
        var missing = new ArrayList<ObjectState>();
        for (var each : expected) {
            unmatched.stream()
                    .filter(other -> compare(each, other).isEmpty())
                    .findFirst()
                    .ifPresentOrElse(unmatched::remove, () -> missing.add(each));
        }
        var differences = new ArrayList<Difference>();
        for (var each : missing) {
            var closest =
                    Collections.min(
                            unmatched,
                            Comparator.comparingInt(other -> compare(each, other).size()));
            unmatched.remove(closest);
            differences.addAll(compare(each, closest));
        }
        return differences;
    }

    @SuppressWarnings("ReferenceEquality") // consecutive states of a run share what has not changed
    private List<Difference> compare(ObjectState expected, ObjectState actual) {
        if (expected == actual) {
            return List.of();
        }
        var differences = new ArrayList<Difference>(compareFields(expected, actual));
        if (actual.creations() > expected.creations() && actual.isHarmedByReplacement()) {
            differences.addFirst(
                    new Difference.Replaced(
                            expected.name(), expected.creations(), actual.creations()));
        }
        return differences;
    }

    private List<Difference.Field> compareFields(ObjectState expected, ObjectState actual) {
        return ObjectFields.differing(expected.fields(), actual.fields()).stream()
                .filter(path -> !expected.ignores(path) && !actual.ignores(path))
                .map(path ->
                        masked(
                                new Difference.Field(
                                        expected.name(),
                                        path,
                                        expected.fields().get(path),
                                        actual.fields().get(path))))
                .filter(each ->
                        !fields.contains(each.location())
                                && !Objects.equals(each.expected(), each.actual()))
                .toList();
    }

    private Difference.Field masked(Difference.Field field) {
        var varying = lines.get(field.location());
        return varying == null
                ? field
                : new Difference.Field(
                        field.object(),
                        field.path(),
                        masked(field.expected(), varying),
                        masked(field.actual(), varying));
    }

    private static @Nullable String masked(@Nullable String value, Set<Integer> varying) {
        if (value == null) {
            return null;
        }
        var text = TextDiff.lines(value);
        return IntStream.range(0, text.size())
                .mapToObj(i -> varying.contains(i) ? "<varies>" : text.get(i))
                .collect(Collectors.joining("\\n", "\"", "\""));
    }

    /** Returns a variation that ignores a field, or only those lines of a text that differ here. */
    public Variation ignoring(Difference.Field field) {
        var copy = copy();
        copy.learn(field);
        return copy;
    }

    private void learn(Difference.Field field) {
        var old = TextDiff.lines(Objects.requireNonNullElse(field.expected(), ""));
        var now = TextDiff.lines(Objects.requireNonNullElse(field.actual(), ""));
        if (old.size() == 1 || old.size() != now.size() || isReordered(old, now)) {
            fields.add(field.location());
            return;
        }
        var varying = lines.computeIfAbsent(field.location(), any -> new TreeSet<>());
        IntStream.range(0, old.size())
                .filter(i -> !old.get(i).equals(now.get(i)))
                .forEach(varying::add);
    }

    private static boolean isReordered(List<String> one, List<String> other) {
        return one.stream().sorted().toList().equals(other.stream().sorted().toList());
    }

    /**
     * Returns whether a difference between two runs without a fault says nothing about their
     * outcome: a counter, a hash, another order, or a value that is new in every run.
     *
     * @param states those of all runs without a fault, at least three
     */
    public static boolean isIncidental(Difference.Field field, List<FinalState> states) {
        var expected = field.expected();
        var actual = field.actual();
        if (expected == null || actual == null) {
            return false;
        }
        var objects =
                states.stream()
                        .flatMap(state -> state.objects().stream())
                        .filter(each -> each.name().equals(field.object()))
                        .toList();
        return NUMBER_OR_HASH
                        .matcher(expected)
                        .replaceAll("0")
                        .equals(NUMBER_OR_HASH.matcher(actual).replaceAll("0"))
                || objects.stream().map(each -> each.fields().get(field.path())).distinct().count()
                        >= states.size()
                || words(Stream.of(expected)).equals(words(Stream.of(actual)))
                || objects.stream().map(Variation::words).distinct().count() == 1;
    }

    private static List<String> words(ObjectState object) {
        return words(
                object.fields().entrySet().stream()
                        .filter(each -> !object.ignores(each.getKey()))
                        .map(Map.Entry::getValue));
    }

    private static List<String> words(Stream<String> values) {
        return values.map(each -> NUMBER_OR_HASH.matcher(each).replaceAll("0"))
                .flatMap(each -> Stream.of(each.split("\\\\n|\\W+", -1)))
                .sorted()
                .toList();
    }

    /** Returns a variation that knows the names with a random part in two runs without a fault. */
    public Variation withNamesOf(FinalState one, FinalState other) {
        var copy = copy();
        copy.learnNames(one, other);
        return hasNamesOf(copy) || copy.nameTemplates.size() > MAX_NAME_TEMPLATES ? this : copy;
    }

    /** Returns whether states that were read with either variation can be compared. */
    public boolean hasNamesOf(Variation other) {
        return nameTemplates.keySet().equals(other.nameTemplates.keySet());
    }

    private void learnNames(FinalState one, FinalState other) {
        var onlyInOther = other.filter(each -> !one.contains(each.name())).objects();
        for (var object : one.objects()) {
            if (other.contains(object.name())) {
                stableNames.add(bareName(object));
            } else {
                onlyInOther.stream()
                        .filter(each -> each.kind().equals(object.kind()))
                        .map(each -> template(bareName(object), bareName(each)))
                        .filter(Objects::nonNull)
                        .max(Comparator.comparingInt(each -> each.replace("*", "").length()))
                        .ifPresent(template ->
                                nameTemplates.put(
                                        template,
                                        Pattern.compile(
                                                Pattern.quote(template)
                                                        .replace(
                                                                "*",
                                                                "\\E[a-z0-9]{"
                                                                        + MIN_RANDOM_LENGTH
                                                                        + ",}\\Q"))));
            }
        }
    }

    private static String bareName(ObjectState object) {
        return Json.text(object.object(), "metadata", "name");
    }

    /** Returns {@code web-*} for {@code web-x7k2p} and {@code web-9ddfq}; null for unlike names. */
    private static @Nullable String template(String one, String other) {
        var parts = one.split("-", -1);
        var otherParts = other.split("-", -1);
        if (parts.length != otherParts.length || one.equals(other)) {
            return null;
        }
        for (int i = 0; i < parts.length; i++) {
            if (!parts[i].equals(otherParts[i])) {
                if (Math.min(parts[i].length(), otherParts[i].length()) < MIN_RANDOM_LENGTH) {
                    return null;
                }
                parts[i] = "*";
            }
        }
        return String.join("-", parts);
    }

    /** Returns a name with {@code *} for each random part that has been learned. */
    String withoutRandomParts(String name) {
        return stableNames.contains(name)
                ? name
                : nameTemplates.entrySet().stream()
                        .filter(each -> each.getValue().matcher(name).matches())
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse(name);
    }

    /** Returns one line for each thing that is not compared. */
    public List<String> describe() {
        return Stream.of(
                        fields.stream(),
                        lines.entrySet().stream()
                                .map(each ->
                                        each.getKey()
                                                + ", lines "
                                                + each.getValue().stream()
                                                        .sorted()
                                                        .map(i -> i + 1)
                                                        .toList()),
                        nameTemplates.keySet().stream().map(each -> "the name " + each))
                .flatMap(each -> each)
                .toList();
    }
}
