package dev.kaptan.controller.job;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A set of completion indexes, in upstream's text format: {@code 1,3-5}, with two consecutive
 * indexes written as {@code 1,2}.
 */
final class CompletionIndexes {
    static final CompletionIndexes NONE = new CompletionIndexes(List.of());

    private final List<IndexRange> ranges;

    /** An inclusive range of indexes. */
    private record IndexRange(int first, int last) {
        boolean contains(int index) {
            return first <= index && index <= last;
        }

        int size() {
            return last - first + 1;
        }

        String text() {
            return switch (size()) {
                case 1 -> Integer.toString(first);
                case 2 -> first + "," + last;
                default -> first + "-" + last;
            };
        }
    }

    private CompletionIndexes(List<IndexRange> ranges) {
        this.ranges = ranges;
    }

    /**
     * Parses a list such as {@code 1,3-5}. Drops malformed parts and indexes that are not below
     * {@code completions}.
     */
    static CompletionIndexes parse(String text, int completions) {
        var ranges = new ArrayList<IndexRange>();
        for (var part : text.split(",", -1)) {
            int hyphen = part.indexOf('-');
            int first = number(hyphen < 0 ? part : part.substring(0, hyphen));
            int last = hyphen < 0 ? first : number(part.substring(hyphen + 1));
            if (first >= 0 && first <= last && first < completions) {
                append(ranges, new IndexRange(first, Math.min(last, completions - 1)));
            }
        }
        return new CompletionIndexes(List.copyOf(ranges));
    }

    /** Parses a number; returns -1 if it is malformed. */
    private static int number(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException malformed) {
            return -1;
        }
    }

    private static void append(List<IndexRange> ranges, IndexRange next) {
        if (ranges.isEmpty() || ranges.getLast().last < next.first - 1) {
            ranges.add(next);
            return;
        }
        var before = ranges.removeLast();
        ranges.add(
                new IndexRange(
                        Math.min(before.first, next.first), Math.max(before.last, next.last)));
    }

    CompletionIndexes with(Collection<Integer> more) {
        return merged(
                new TreeSet<>(more).stream().map(index -> new IndexRange(index, index)).toList());
    }

    CompletionIndexes with(CompletionIndexes other) {
        return merged(other.ranges);
    }

    /** Returns the union of this set and the given ranges. */
    private CompletionIndexes merged(List<IndexRange> more) {
        var result = new ArrayList<IndexRange>(ranges.size() + more.size());
        Stream.concat(ranges.stream(), more.stream())
                .sorted(Comparator.comparingInt(IndexRange::first))
                .forEach(range -> append(result, range));
        return new CompletionIndexes(List.copyOf(result));
    }

    boolean contains(int index) {
        int low = 0;
        int high = ranges.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            var range = ranges.get(middle);
            if (range.contains(index)) {
                return true;
            }
            if (range.first > index) {
                high = middle - 1;
            } else {
                low = middle + 1;
            }
        }
        return false;
    }

    int count() {
        return ranges.stream().mapToInt(IndexRange::size).sum();
    }

    /** Returns the lowest indexes below {@code completions} that are not in the set. */
    List<Integer> missing(int atMost, int completions) {
        var missing = new ArrayList<Integer>();
        int next = 0;
        for (var range : ranges) {
            for (; next < range.first && missing.size() < atMost; next++) {
                missing.add(next);
            }
            next = range.last + 1;
        }
        for (; next < completions && missing.size() < atMost; next++) {
            missing.add(next);
        }
        return missing;
    }

    @Override
    public String toString() {
        return String.join(",", ranges.stream().map(IndexRange::text).toList());
    }
}
