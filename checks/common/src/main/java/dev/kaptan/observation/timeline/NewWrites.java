package dev.kaptan.observation.timeline;

import java.util.HashSet;
import java.util.List;

/** Tells the writes that make progress from those that repeat an earlier one. */
public final class NewWrites {
    private NewWrites() {}

    /** Returns the writes whose summary occurs for the first time. */
    public static List<TimelineEntry> among(List<TimelineEntry> entries) {
        var seen = new HashSet<String>();
        return entries.stream()
                .filter(each -> each instanceof TimelineEntry.Write && seen.add(each.summary()))
                .toList();
    }
}
