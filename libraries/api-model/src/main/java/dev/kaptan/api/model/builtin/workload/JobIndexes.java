package dev.kaptan.api.model.builtin.workload;

import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A set of completion indexes, written as {@code 0,2-4}.
 *
 * @param intervals the last index of each interval, by its first
 */
record JobIndexes(TreeMap<Long, Long> intervals) {
    /**
     * @throws IllegalArgumentException if the indexes are malformed, out of order or not below
     *     {@code completions}
     */
    static JobIndexes parse(String text, long completions) {
        var intervals = new TreeMap<Long, Long>();
        long last = -1;
        for (String interval : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            String[] ends = interval.split("-", -1);
            if (ends.length > 2) {
                throw new IllegalArgumentException(
                        "the fragment \""
                                + interval
                                + "\" violates the requirement that an index interval can have at"
                                + " most two parts separated by '-'");
            }
            long first = parseIndex(ends[0], last, completions);
            last = ends.length > 1 ? parseIndex(ends[1], first, completions) : first;
            intervals.put(first, last);
        }
        return new JobIndexes(intervals);
    }

    private static long parseIndex(String text, long previous, long completions) {
        if (!text.matches("[0-9]{1,10}")) {
            throw new IllegalArgumentException(
                    "cannot convert string to integer for index: \"" + text + "\"");
        }
        long index = Long.parseLong(text);
        if (index >= completions) {
            throw new IllegalArgumentException("too large index: \"" + text + "\"");
        }
        if (index <= previous) {
            throw new IllegalArgumentException(
                    "non-increasing order, previous: %d, current: %d".formatted(previous, index));
        }
        return index;
    }

    long count() {
        return intervals.entrySet().stream()
                .mapToLong(interval -> interval.getValue() - interval.getKey() + 1)
                .sum();
    }

    OptionalLong firstOverlap(JobIndexes other) {
        return Stream.concat(intervals.keySet().stream(), other.intervals.keySet().stream())
                .filter(start -> contains(start) && other.contains(start))
                .mapToLong(start -> start)
                .min();
    }

    private boolean contains(long index) {
        var nearest = intervals.floorEntry(index);
        return nearest != null && nearest.getValue() >= index;
    }
}
