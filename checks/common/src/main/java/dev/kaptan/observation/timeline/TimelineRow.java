package dev.kaptan.observation.timeline;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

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
        return of(entry, UnaryOperator.identity());
    }

    /**
     * @param redact gets each message and value whole
     */
    static TimelineRow of(TimelineEntry entry, UnaryOperator<String> redact) {

        return switch (entry) {
            case TimelineEntry.Note note -> note(entry, note.action());
            case TimelineEntry.Unchanged write -> note(entry, write.action());
            case TimelineEntry.Rejected request ->
                    note(entry, request.action() + ": " + redact.apply(request.message()));
            case TimelineEntry.Write write ->
                    new TimelineRow(
                            TIME.format(entry.time()),
                            write.author().name(),
                            write.author().isComponent() ? "component" : "client",
                            write.author().verb()
                                    + " "
                                    + ObjectFields.describe(write.object())
                                    + (write.isDeletion() ? ", which is now gone" : ""),
                            write.changes().entrySet().stream()
                                    .flatMap(each -> lines(each.getKey(), each.getValue(), redact))
                                    .toList());
        };
    }

    private static TimelineRow note(TimelineEntry entry, String text) {
        return new TimelineRow(TIME.format(entry.time()), entry.client(), "note", text, List.of());
    }

    private static Stream<String> lines(
            String path, TimelineEntry.FieldChange change, UnaryOperator<String> redact) {
        var before = Optional.ofNullable(change.before()).map(redact).orElse(null);
        var after = Optional.ofNullable(change.after()).map(redact).orElse(null);
        if (before == null || after == null) {
            return Stream.of(
                    before == null ? "+ " + path + ": " + after : "- " + path + ": " + before);
        }
        return TextDiff.isShort(before, after)
                ? Stream.of("~ " + path + ": " + before + " -> " + after)
                : Stream.concat(Stream.of("~ " + path + ":"), TextDiff.of(before, after).stream());
    }
}
