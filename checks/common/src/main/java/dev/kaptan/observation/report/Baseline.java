package dev.kaptan.observation.report;

import java.util.Set;
import java.util.SortedMap;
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

    /** Returns a file with the given keys, each after its title. */
    public static String render(String command, SortedMap<String, String> titles) {
        return titles.entrySet().stream()
                .map(each -> "\n# " + oneLine(each.getValue()) + "\n" + each.getKey() + "\n")
                .collect(
                        Collectors.joining(
                                "", "# The findings that " + command + " accepts.\n", ""));
    }

    /** Returns a text as a file can hold it. */
    public static String oneLine(String text) {
        return text.replaceAll("\\s+", " ").strip();
    }
}
