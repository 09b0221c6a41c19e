package dev.kaptan.exploration.report;

import static dev.kaptan.observation.report.HtmlElements.element;
import static dev.kaptan.observation.report.HtmlElements.section;

import dev.kaptan.exploration.property.Outcome;
import dev.kaptan.observation.timeline.TimelineRenderer;

/** One self-contained page with the findings, their timelines and all checks. */
public final class HtmlReport {

    /** The end of a longer timeline only repeats itself. */
    private static final int MAX_ENTRIES = 1_000;

    private HtmlReport() {}

    public static String render(ExplorationReport report) {
        var body = new StringBuilder();
        for (var finding : report.findings()) {
            var failure = finding.failure();
            var timeline = failure.run().trace().timeline();
            body.append(element("h2", finding.first().property().title() + ": " + failure.title()))
                    .append(element("pre", report.details(finding.first(), failure)))
                    .append(section("Probably the same cause", finding.others()))
                    .append("<details><summary>Timeline</summary>")
                    .append(
                            TimelineRenderer.rows(
                                    timeline.subList(0, Math.min(timeline.size(), MAX_ENTRIES))))
                    .append("</details>")
                    .append(
                            section(
                                    "The operator's last output",
                                    failure.run().trace().diagnostics().lines().toList()));
        }
        body.append(element("h2", "Checks"));
        report.byProperty()
                .forEach((property, results) ->
                        body.append(
                                section(
                                        property.title() + ": " + ExplorationReport.counts(results),
                                        results.stream().map(HtmlReport::line).toList())));
        report.allNotes()
                .forEach((heading, lines) ->
                        body.append(element("h2", heading))
                                .append(element("pre", String.join("\n", lines))));
        return TimelineRenderer.page("kaptan explore: " + report.summary(), body.toString());
    }

    private static String line(CheckResult result) {
        return switch (result.outcome()) {
            case Outcome.Passed passed -> "passed   " + result.id();
            case Outcome.Skipped(var reason) -> "skipped  " + result.id() + ": " + reason;
            case Outcome.Noted(var text) -> "noted    " + result.id() + ": " + text;
            case Outcome.Failed failed -> "FAILED   " + result.id() + ": " + failed.symptom();
        };
    }
}
