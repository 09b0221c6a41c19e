package dev.kaptan.rehearsal.report;

import dev.kaptan.api.engine.explain.TerminalSanitizer;
import dev.kaptan.observation.report.HtmlElements;
import dev.kaptan.observation.report.JunitXmlReport;
import dev.kaptan.observation.timeline.TimelineRenderer;
import dev.kaptan.rehearsal.judge.Verdict;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The formats of a report. Only the JUnit XML lists the findings that a baseline accepts. */
public final class RehearsalRenderer {

    private static final String TITLE = "kaptan rehearse";
    private static final int MAX_LINE_LENGTH = 600;
    private static final int MAX_CELL_LENGTH = 160;
    private static final List<String> COLUMNS = List.of("Result", "Verdict", "Objects", "Cause");

    private RehearsalRenderer() {}

    /** Makes a string one harmless line. */
    private static String line(String text, int limit) {
        var line = TerminalSanitizer.of(text.replaceAll("\\s+", " "));
        return line.codePointCount(0, line.length()) <= limit
                ? line
                : line.substring(0, line.offsetByCodePoints(0, limit)) + "...";
    }

    private static String lines(List<String> lines) {
        return lines.stream()
                .map(each -> line(each, MAX_LINE_LENGTH))
                .collect(Collectors.joining("\n"));
    }

    /** Returns the text for a terminal. */
    public static String text(RehearsalReport report) {
        var text = new StringBuilder();
        CauseGroup.of(report)
                .forEach(each ->
                        text.append(lines(each.headings()))
                                .append('\n')
                                .append(lines(each.body()).indent(2))
                                .append('\n'));
        report.notes()
                .forEach((heading, lines) ->
                        text.append(heading)
                                .append(":\n")
                                .append(lines(lines).indent(2))
                                .append('\n'));
        return text.append(lines(List.of(report.summary()))).toString();
    }

    /**
     * Returns the rows of the table with which a report opens: what stops the release comes first.
     */
    private static List<List<String>> overview(RehearsalReport report) {
        var groups = CauseGroup.of(report);
        var rows = new ArrayList<List<String>>();
        groups.stream()
                .filter(each -> each.items().getFirst().severe())
                .forEach(each -> rows.add(each.row()));
        report.leftOut().forEach(each -> rows.add(List.of("left out", "", "", each)));
        groups.stream()
                .filter(each -> !each.items().getFirst().severe())
                .forEach(each -> rows.add(each.row()));
        var troubled =
                report.items().stream()
                        .filter(RehearsalReport.Item::counts)
                        .map(each -> each.target().release())
                        .collect(Collectors.toCollection(HashSet::new));
        report.runs().stream()
                .filter(each -> !each.coverage().leftOut().isEmpty())
                .forEach(each -> troubled.add(each.target().release()));
        report.runs().stream()
                .map(each -> each.target().release())
                .distinct()
                .filter(each -> !troubled.contains(each))
                .forEach(each ->
                        rows.add(
                                List.of(
                                        "passed",
                                        "",
                                        each.isEmpty() ? report.subject() : each,
                                        "")));
        return rows.stream()
                .map(row -> row.stream().map(each -> line(each, MAX_CELL_LENGTH)).toList())
                .toList();
    }

    /** Returns a comment for a pull request. Whatever comes from a chart is code, and so inert. */
    public static String markdown(RehearsalReport report) {
        var text =
                new StringBuilder(
                        "## %s%n%n| %s |%n|---|---|---|---|%n"
                                .formatted(TITLE, String.join(" | ", COLUMNS)));
        for (var row : overview(report)) {
            text.append(
                    "| **%s** | %s | %s | %s |%n"
                            .formatted(row.get(0), row.get(1), cell(row.get(2)), cell(row.get(3))));
        }
        text.append("%n%s%n".formatted(code(lines(List.of(report.summary())))));
        for (var group : CauseGroup.of(report)) {
            int more = group.items().size() - 1;
            text.append(
                    "%n### %s%s%n%n%s"
                            .formatted(
                                    code(lines(group.headings().subList(0, 1))),
                                    more == 0 ? "" : " and %d more".formatted(more),
                                    lines(
                                                    more == 0
                                                            ? group.body()
                                                            : Stream.concat(
                                                                            group
                                                                                    .headings()
                                                                                    .stream(),
                                                                            group.body().stream())
                                                                    .toList())
                                            .indent(4)));
        }
        report.notes()
                .forEach((heading, lines) ->
                        text.append(
                                "%n<details><summary>%s</summary>%n%n%s%n</details>%n"
                                        .formatted(heading, lines(lines).indent(4))));
        return text.toString();
    }

    private static String cell(String line) {
        return line.isEmpty() ? "" : code(line.replace('|', '/'));
    }

    private static String code(String line) {
        return "`" + line.replace('`', '\'') + "`";
    }

    /** Returns one self-contained page with the findings and the timelines. */
    public static String html(RehearsalReport report) {
        var body = new StringBuilder("<table>").append(row("th", COLUMNS));
        overview(report).forEach(each -> body.append(row("td", each)));
        body.append("</table>");
        CauseGroup.of(report)
                .forEach(each ->
                        body.append(HtmlElements.element("h2", lines(each.headings())))
                                .append(HtmlElements.element("pre", lines(each.body()))));
        report.notes()
                .forEach((heading, lines) ->
                        body.append(HtmlElements.element("h2", heading))
                                .append(HtmlElements.element("pre", lines(lines))));
        for (var run : report.runs()) {
            var rows = run.timeline().get();
            var release = run.target().release();
            if (!rows.isEmpty()) {
                body.append("<details>")
                        .append(
                                HtmlElements.element(
                                        "summary",
                                        "Timeline%s on Kubernetes %s"
                                                .formatted(
                                                        release.isEmpty() ? "" : " of " + release,
                                                        run.target().kubernetesVersion())))
                        .append(rows)
                        .append("</details>");
            }
        }
        return TimelineRenderer.page(TITLE + ": " + report.summary(), body.toString());
    }

    private static String row(String tag, List<String> cells) {
        return cells.stream()
                .map(each -> HtmlElements.element(tag, each))
                .collect(Collectors.joining("", "<tr>", "</tr>"));
    }

    /**
     * Returns a suite for each verdict, with a test for each finding, and one for what was left
     * out.
     */
    public static String junitXml(RehearsalReport report) {
        var suites = new LinkedHashMap<String, List<JunitXmlReport.TestCase>>();
        var items = report.items();
        var clean =
                report.leftOut().isEmpty()
                        ? JunitXmlReport.TestCase.passed(report.subject(), Duration.ZERO)
                        : JunitXmlReport.TestCase.skipped(
                                report.subject(), Duration.ZERO, "a change was left out");
        for (var verdict : Verdict.values()) {
            var cases =
                    items.stream()
                            .filter(each -> each.finding().verdict() == verdict)
                            .map(RehearsalRenderer::testCase)
                            .toList();
            suites.put(verdict.id(), cases.isEmpty() ? List.of(clean) : cases);
        }
        if (!report.leftOut().isEmpty()) {
            suites.put(
                    "left-out",
                    report.leftOut().stream()
                            .map(each ->
                                    JunitXmlReport.TestCase.failed(
                                            line(each, MAX_CELL_LENGTH),
                                            Duration.ZERO,
                                            "not rehearsed",
                                            lines(List.of(each))))
                            .toList());
        }
        return JunitXmlReport.render(TITLE, suites);
    }

    private static JunitXmlReport.TestCase testCase(RehearsalReport.Item item) {
        var body = new CauseGroup(List.of(item)).body();
        var title = lines(body.subList(0, 1));
        return item.counts()
                ? JunitXmlReport.TestCase.failed(item.heading(), Duration.ZERO, title, lines(body))
                : JunitXmlReport.TestCase.skipped(
                        item.heading(),
                        Duration.ZERO,
                        (item.accepted() ? "the baseline accepts: " : "") + title);
    }
}
