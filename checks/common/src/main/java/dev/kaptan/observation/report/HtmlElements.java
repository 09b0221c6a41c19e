package dev.kaptan.observation.report;

import dev.kaptan.observation.timeline.TimelineRenderer;

import java.util.List;

/** The parts of a report's page. */
public final class HtmlElements {

    private HtmlElements() {}

    /** Returns a collapsed block of lines, or nothing if there are none. */
    public static String section(String heading, List<String> lines) {
        return lines.isEmpty()
                ? ""
                : "<details>"
                        + element("summary", heading)
                        + element("pre", String.join("\n", lines))
                        + "</details>";
    }

    /** Returns an element with escaped text. */
    public static String element(String tag, String text) {
        return "<%s>%s</%s>%n".formatted(tag, TimelineRenderer.escape(text), tag);
    }
}
