package dev.kaptan.exploration.report;

import dev.kaptan.exploration.property.Outcome;
import dev.kaptan.observation.timeline.TimelineRenderer;

import java.util.Locale;

/** The checks in the format that CI systems read: a suite for each property. */
public final class JunitXmlReport {

    private JunitXmlReport() {}

    public static String render(ExplorationReport report) {
        var xml =
                new StringBuilder(
                        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
                                + "<testsuites name=\"kaptan explore\">\n");
        report.byProperty()
                .forEach((property, results) -> {
                    var bodies = results.stream().map(each -> body(report, each)).toList();
                    xml.append(
                            String.format(
                                    Locale.ROOT,
                                    "  <testsuite name=\"%s\" tests=\"%d\" failures=\"%d\""
                                            + " errors=\"0\" skipped=\"%d\">%n",
                                    property.id(),
                                    results.size(),
                                    bodies.stream()
                                            .filter(each -> each.startsWith("<failure"))
                                            .count(),
                                    bodies.stream()
                                            .filter(each -> each.startsWith("<skipped"))
                                            .count()));
                    for (int i = 0; i < results.size(); i++) {
                        xml.append(
                                String.format(
                                        Locale.ROOT,
                                        "    <testcase classname=\"%s\" name=\"%s\""
                                                + " time=\"%.3f\">%s</testcase>%n",
                                        property.id(),
                                        escape(results.get(i).id()),
                                        results.get(i).time().toMillis() / 1000.0,
                                        bodies.get(i)));
                    }
                    xml.append("  </testsuite>\n");
                });
        return xml.append("</testsuites>\n").toString();
    }

    private static String body(ExplorationReport report, CheckResult result) {
        return switch (result.outcome()) {
            case Outcome.Passed passed -> "";
            case Outcome.Skipped(var reason) -> skipped(reason);
            case Outcome.Noted(var text) -> skipped(text);
            case Outcome.Failed failed when report.baseline().accepts(result) ->
                    skipped("the baseline accepts: " + failed.title());
            case Outcome.Failed failed ->
                    "<failure message=\"%s\">%s</failure>"
                            .formatted(
                                    escape(failed.title()), escape(report.details(result, failed)));
        };
    }

    private static String skipped(String reason) {
        return "<skipped message=\"%s\"/>".formatted(escape(reason));
    }

    private static String escape(String text) {
        return TimelineRenderer.escape(text);
    }
}
