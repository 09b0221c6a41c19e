package dev.kaptan.exploration.timeline;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/**
 * A timeline entry, prepared for display.
 *
 * @param category {@code client}, {@code component} or {@code note}
 * @param details one line for each changed field, starting with +, - or ~
 */
record TimelineRow(
        String time, String author, String category, String summary, List<String> details) {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    static TimelineRow of(TimelineEntry entry) {
        var time = TIME.format(entry.time());
        return switch (entry) {
            case TimelineEntry.Note note ->
                    new TimelineRow(time, note.client(), "note", note.text(), List.of());
            case TimelineEntry.Write write ->
                    new TimelineRow(
                            time,
                            write.author().name(),
                            write.author().isComponent() ? "component" : "client",
                            write.author().verb()
                                    + " "
                                    + ObjectFields.describe(write.object())
                                    + (write.after() == null ? ", which is now gone" : ""),
                            write.changes().entrySet().stream()
                                    .map(each -> line(each.getKey(), each.getValue()))
                                    .toList());
        };
    }

    private static String line(String path, TimelineEntry.FieldChange change) {
        if (change.before() == null) {
            return "+ " + path + ": " + change.after();
        }
        return change.after() == null
                ? "- " + path + ": " + change.before()
                : "~ " + path + ": " + change.before() + " -> " + change.after();
    }
}
