package dev.kaptan.exploration.report;

import dev.kaptan.api.engine.explain.TerminalSanitizer;

import java.util.List;
import java.util.stream.Collectors;

/** The summary for a terminal. */
public final class TextReport {

    private static final int MAX_LISTED = 3;

    private TextReport() {}

    public static String render(ExplorationReport report) {
        var text = new StringBuilder();
        report.allNotes()
                .forEach((heading, lines) ->
                        text.append('\n')
                                .append(heading)
                                .append(":\n")
                                .append(listed(lines).indent(2)));
        int number = 0;
        for (var finding : report.findings()) {
            var details = report.details(finding.first(), finding.failure());
            text.append(
                    "%n%d. %s: %s%n"
                            .formatted(
                                    ++number,
                                    finding.first().property().title(),
                                    finding.failure().title()));
            text.append(details.indent(3));
            if (!finding.others().isEmpty()) {
                text.append("   Probably the same cause:\n")
                        .append(listed(finding.others()).indent(5));
            }
        }
        text.append('\n').append(report.summary());
        return text.toString().lines().map(TerminalSanitizer::of).collect(Collectors.joining("\n"));
    }

    private static String listed(List<String> lines) {
        var shown = lines.stream().limit(MAX_LISTED).collect(Collectors.joining("\n"));
        return lines.size() <= MAX_LISTED
                ? shown
                : shown + "\n(%d more in the report)".formatted(lines.size() - MAX_LISTED);
    }
}
