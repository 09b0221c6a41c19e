package dev.kaptan.observation.timeline;

import org.eclipse.jetty.util.StringUtil;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders timeline entries as text, or as one self-contained HTML page. */
public final class TimelineRenderer {

    private static final int MAX_DETAILS = 6;
    private static final int MAX_LINE_LENGTH = 200;

    private TimelineRenderer() {}

    /**
     * Renders the newest entries. If there are more than {@code maxEntries}, it first leaves out
     * the writes of the cluster's components. Any limit also shortens the diffs.
     */
    public static String text(List<TimelineEntry> entries, int maxEntries) {
        var relevant =
                entries.size() <= maxEntries
                        ? entries
                        : entries.stream()
                                .filter(each ->
                                        !(each instanceof TimelineEntry.Write write
                                                && write.author().isComponent()))
                                .toList();
        var shown = relevant.subList(Math.max(0, relevant.size() - maxEntries), relevant.size());
        var lines = new ArrayList<String>();
        if (shown.size() < entries.size()) {
            lines.add(
                    "  (%d more entries are in the HTML file)"
                            .formatted(entries.size() - shown.size()));
        }
        for (var entry : shown) {
            var row = TimelineRow.of(entry);
            lines.add("  " + row.time() + " " + row.author() + ": " + row.summary());
            (maxEntries == Integer.MAX_VALUE ? row.details() : shortened(row.details()))
                    .forEach(detail -> lines.add("      " + detail));
        }
        return lines.isEmpty() ? "  no writes" : String.join("\n", lines);
    }

    private static List<String> shortened(List<String> details) {
        var kept =
                details.stream()
                        .limit(MAX_DETAILS)
                        .map(line ->
                                line.length() <= MAX_LINE_LENGTH
                                        ? line
                                        : line.substring(0, MAX_LINE_LENGTH) + "...");
        return details.size() <= MAX_DETAILS
                ? kept.toList()
                : Stream.concat(
                                kept,
                                Stream.of(
                                        "(%d more fields)".formatted(details.size() - MAX_DETAILS)))
                        .toList();
    }

    public static String html(List<TimelineEntry> entries, String title) {
        return page(title, rows(entries));
    }

    /** Returns a page with the styles and the filter that {@link #rows} needs. */
    public static String page(String title, String bodyHtml) {
        var parts = template().split("\\$body", -1);
        return parts[0].replace("$title", escape(title)) + bodyHtml + parts[1];
    }

    /** Returns one HTML element for each entry. */
    public static String rows(List<TimelineEntry> entries) {
        return rows(entries, UnaryOperator.identity());
    }

    /**
     * @param redact gets each message and value before it is compared, shortened or escaped
     */
    public static String rows(List<TimelineEntry> entries, UnaryOperator<String> redact) {
        return entries.stream()
                .map(each -> TimelineRow.of(each, redact))
                .map(TimelineRenderer::html)
                .collect(Collectors.joining("\n"));
    }

    private static String html(TimelineRow row) {
        var details =
                row.details().stream()
                        .map(line ->
                                "<div data-change=\"%c\">%s</div>"
                                        .formatted(line.charAt(0), escape(line)))
                        .collect(Collectors.joining());
        return "<details class=\"%s\"%s><summary><time>%s</time><b>%s</b>%s</summary>%s</details>"
                .formatted(
                        row.category(),
                        row.category().equals("client") ? " open" : "",
                        row.time(),
                        escape(row.author()),
                        escape(row.summary()),
                        details);
    }

    /** Escapes text for HTML and XML. */
    public static String escape(String text) {
        return StringUtil.sanitizeXmlString(text);
    }

    private static String template() {
        try (var in =
                Objects.requireNonNull(
                        TimelineRenderer.class.getResourceAsStream("timeline.html"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
