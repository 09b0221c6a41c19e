package dev.kaptan.api.model.builtin.workload;

import java.util.TreeMap;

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
            String[] ends = interval.split("-", 2);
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

    boolean overlaps(JobIndexes other) {
        return intervals.entrySet().stream()
                .anyMatch(interval -> {
                    var nearest = other.intervals.floorEntry(interval.getValue());
                    return nearest != null && nearest.getValue() >= interval.getKey();
                });
    }
}
