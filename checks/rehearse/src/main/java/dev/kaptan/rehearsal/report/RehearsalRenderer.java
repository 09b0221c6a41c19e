package dev.kaptan.rehearsal.report;

import dev.kaptan.api.engine.explain.TerminalSanitizer;
import dev.kaptan.observation.report.HtmlElements;
import dev.kaptan.observation.report.JunitXmlReport;
import dev.kaptan.observation.timeline.TimelineRenderer;
import dev.kaptan.rehearsal.judge.Verdict;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** The formats of a report. Only the JUnit XML lists the findings that a baseline accepts. */
public final class RehearsalRenderer {

    private static final String TITLE = "kaptan rehearse";
    private static final int MAX_LINE_LENGTH = 600;

    private RehearsalRenderer() {}

    private static List<RehearsalReport.Item> shown(RehearsalReport report) {
        return report.items().stream().filter(each -> !each.accepted()).toList();
    }

    /** Makes each string one harmless line. */
    private static String lines(List<String> lines) {
        return lines.stream()
                .map(line -> TerminalSanitizer.of(line.replaceAll("\\s+", " ")))
                .map(line ->
                        line.codePointCount(0, line.length()) <= MAX_LINE_LENGTH
                                ? line
                                : line.substring(0, line.offsetByCodePoints(0, MAX_LINE_LENGTH))
                                        + "...")
                .collect(Collectors.joining("\n"));
    }

    /** Returns the text for a terminal. */
    public static String text(RehearsalReport report) {
        var text = new StringBuilder();
        shown(report)
                .forEach(each ->
                        text.append(each.heading())
                                .append('\n')
                                .append(lines(each.details()).indent(2))
                                .append('\n'));
        report.notes()
                .forEach((heading, lines) ->
                        text.append(heading)
                                .append(":\n")
                                .append(lines(lines).indent(2))
                                .append('\n'));
        return text.append(lines(List.of(report.summary()))).toString();
    }

    /** Returns a comment for a pull request. Whatever comes from a chart is code, and so inert. */
    public static String markdown(RehearsalReport report) {
        var text =
                new StringBuilder(
                        "## %s%n%n%s%n".formatted(TITLE, code(lines(List.of(report.summary())))));
        shown(report)
                .forEach(each ->
                        text.append(
                                "%n### %s%n%n%s"
                                        .formatted(
                                                code(each.heading()),
                                                lines(each.details()).indent(4))));
        report.notes()
                .forEach((heading, lines) ->
                        text.append(
                                "%n<details><summary>%s</summary>%n%n%s%n</details>%n"
                                        .formatted(heading, lines(lines).indent(4))));
        return text.toString();
    }

    private static String code(String line) {
        return "`" + line.replace('`', '\'') + "`";
    }

    /** Returns one self-contained page with the findings and the timelines. */
    public static String html(RehearsalReport report) {
        var body = new StringBuilder();
        shown(report)
                .forEach(each ->
                        body.append(HtmlElements.element("h2", each.heading()))
                                .append(HtmlElements.element("pre", lines(each.details()))));
        report.notes().forEach((heading, lines) -> body.append(HtmlElements.section(heading, lines)));
        report.runs()
                .forEach(run ->
                        body.append(
                                        HtmlElements.element(
                                                "h2",
                                                "Timeline on Kubernetes "
                                                        + run.kubernetesVersion()))
                                .append(run.timeline().get()));
        return TimelineRenderer.page(TITLE + ": " + report.summary(), body.toString());
    }

    /** Returns a suite for each verdict, with a test for each finding, or one that passes. */
    public static String junitXml(RehearsalReport report) {
        var suites = new LinkedHashMap<String, List<JunitXmlReport.TestCase>>();
        for (var verdict : Verdict.values()) {
            var cases =
                    report.items().stream()
                            .filter(each -> each.finding().verdict() == verdict)
                            .map(RehearsalRenderer::testCase)
                            .toList();
            suites.put(
                    verdict.id(),
                    cases.isEmpty()
                            ? List.of(
                                    JunitXmlReport.TestCase.passed(report.subject(), Duration.ZERO))
                            : cases);
        }
        return JunitXmlReport.render(TITLE, suites);
    }

    private static JunitXmlReport.TestCase testCase(RehearsalReport.Item item) {
        var title = lines(item.details().subList(0, 1));
        return item.counts()
                ? JunitXmlReport.TestCase.failed(
                        item.heading(), Duration.ZERO, title, lines(item.details()))
                : JunitXmlReport.TestCase.skipped(
                        item.heading(),
                        Duration.ZERO,
                        (item.accepted() ? "the baseline accepts: " : "") + title);
    }
}
