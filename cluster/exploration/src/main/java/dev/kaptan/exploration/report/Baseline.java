package dev.kaptan.exploration.report;

import dev.kaptan.exploration.property.Outcome;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The findings that a project accepts. Its file has one key on each line, and comments that start
 * with {@code #}.
 */
public record Baseline(Set<String> keys) {

    public static final Baseline NONE = new Baseline(Set.of());

    public static Baseline parse(String text) {
        return new Baseline(
                text.lines()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                        .collect(Collectors.toSet()));
    }

    /** Returns the line that accepts a failure. */
    public static String keyOf(CheckResult result, Outcome.Failed failed) {
        return result.property().id() + ": " + oneLine(failed.symptom());
    }

    public boolean accepts(CheckResult result) {
        return result.outcome() instanceof Outcome.Failed failed
                && keys.contains(keyOf(result, failed));
    }

    /** Returns a file that accepts all failed checks. */
    public static String render(List<CheckResult> results) {
        var titles = new TreeMap<String, String>();
        for (var result : results) {
            if (result.outcome() instanceof Outcome.Failed failed) {
                titles.putIfAbsent(keyOf(result, failed), failed.title());
            }
        }
        return render("kaptan explore", titles);
    }

    /** Returns a file with the given keys, each after its title. */
    public static String render(String command, SortedMap<String, String> titles) {
        return titles.entrySet().stream()
                .map(each -> "\n# " + oneLine(each.getValue()) + "\n" + each.getKey() + "\n")
                .collect(
                        Collectors.joining(
                                "", "# The findings that " + command + " accepts.\n", ""));
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\s+", " ").strip();
    }
}
