package dev.kaptan.observation.timeline;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Tells the writes that make progress from those that repeat an earlier one. Not thread-safe. */
public final class NewWrites {
    private final Set<String> seen = new HashSet<>();

    /** Returns the writes whose summary occurs for the first time, also across calls. */
    public List<TimelineEntry> among(List<TimelineEntry> entries) {
        return entries.stream()
                .filter(each -> each instanceof TimelineEntry.Write && seen.add(each.summary()))
                .toList();
    }
}
