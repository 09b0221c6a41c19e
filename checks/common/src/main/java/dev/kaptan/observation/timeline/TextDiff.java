package dev.kaptan.observation.timeline;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Shows where two long values differ. The values are JSON, as {@link ObjectFields} has them. */
public final class TextDiff {

    private static final Pattern LINE_BREAK = Pattern.compile("(?<!\\\\)\\\\n");
    private static final int MAX_SHORT_LENGTH = 100;
    private static final int CONTEXT_LENGTH = 30;
    private static final int MAX_LINES = 8;

    private TextDiff() {}

    /** Returns whether both values can be printed as they are. */
    public static boolean isShort(String one, String other) {
        return Stream.of(one, other)
                .allMatch(each -> each.length() <= MAX_SHORT_LENGTH && lines(each).size() == 1);
    }

    /** Splits a value at its escaped line breaks. */
    public static List<String> lines(String value) {
        boolean quoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
        return List.of(
                LINE_BREAK.split(quoted ? value.substring(1, value.length() - 1) : value, -1));
    }

    /** Returns the lines that differ, as {@code - 7: old} and {@code + 7: new}. */
    public static List<String> of(String before, String after) {
        var old = lines(before);
        var now = lines(after);
        var diff = old.size() == now.size() ? changedLines(old, now) : changedBlock(old, now);
        return diff.size() <= MAX_LINES
                ? diff
                : Stream.concat(
                                diff.stream().limit(MAX_LINES),
                                Stream.of("(%d more lines)".formatted(diff.size() - MAX_LINES)))
                        .toList();
    }

    private static List<String> changedLines(List<String> old, List<String> now) {
        var diff = new ArrayList<String>();
        for (int i = 0; i < old.size(); i++) {
            int at = Arrays.mismatch(old.get(i).toCharArray(), now.get(i).toCharArray());
            if (at >= 0) {
                var number = old.size() == 1 ? "" : (i + 1) + ": ";
                diff.add("- " + number + excerpt(old.get(i), at));
                diff.add("+ " + number + excerpt(now.get(i), at));
            }
        }
        return diff;
    }

    /** Returns what lies between the common first and last lines. */
    private static List<String> changedBlock(List<String> old, List<String> now) {
        int start = Arrays.mismatch(old.toArray(), now.toArray());
        int tail =
                Math.min(
                        Arrays.mismatch(old.reversed().toArray(), now.reversed().toArray()),
                        Math.min(old.size(), now.size()) - start);
        return Stream.concat(numbered("- ", old, start, tail), numbered("+ ", now, start, tail))
                .toList();
    }

    private static Stream<String> numbered(String sign, List<String> lines, int start, int tail) {
        return IntStream.range(start, lines.size() - tail)
                .mapToObj(i -> sign + (i + 1) + ": " + excerpt(lines.get(i), 0));
    }

    /** Shortens a long text to the part around an index. */
    public static String excerpt(String text, int at) {
        int from = text.length() <= MAX_SHORT_LENGTH ? 0 : Math.max(0, at - CONTEXT_LENGTH);
        int to = Math.min(text.length(), from + MAX_SHORT_LENGTH);
        return (from > 0 ? "..." : "")
                + text.substring(from, to)
                + (to < text.length() ? "..." : "");
    }
}
