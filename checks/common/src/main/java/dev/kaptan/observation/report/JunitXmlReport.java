package dev.kaptan.observation.report;

import dev.kaptan.observation.timeline.TimelineRenderer;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Results in the format that CI systems read. */
public final class JunitXmlReport {

    /**
     * One result.
     *
     * @param body the XML inside its element
     */
    public record TestCase(String name, Duration time, String body) {

        public static TestCase passed(String name, Duration time) {
            return new TestCase(name, time, "");
        }

        public static TestCase skipped(String name, Duration time, String reason) {
            return new TestCase(name, time, "<skipped message=\"%s\"/>".formatted(escape(reason)));
        }

        public static TestCase failed(String name, Duration time, String title, String details) {
            return new TestCase(
                    name,
                    time,
                    "<failure message=\"%s\">%s</failure>"
                            .formatted(escape(title), escape(details)));
        }
    }

    private JunitXmlReport() {}

    /** Returns a document with the given suites, by their names. */
    public static String render(String title, Map<String, List<TestCase>> suites) {
        var xml =
                new StringBuilder(
                        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\""
                                + escape(title)
                                + "\">\n");
        suites.forEach((suite, cases) -> {
            xml.append(
                    String.format(
                            Locale.ROOT,
                            "  <testsuite name=\"%s\" tests=\"%d\" failures=\"%d\" errors=\"0\""
                                    + " skipped=\"%d\">%n",
                            escape(suite),
                            cases.size(),
                            cases.stream()
                                    .filter(each -> each.body().startsWith("<failure"))
                                    .count(),
                            cases.stream()
                                    .filter(each -> each.body().startsWith("<skipped"))
                                    .count()));
            for (var each : cases) {
                xml.append(
                        String.format(
                                Locale.ROOT,
                                "    <testcase classname=\"%s\" name=\"%s\""
                                        + " time=\"%.3f\">%s</testcase>%n",
                                escape(suite),
                                escape(each.name()),
                                each.time().toMillis() / 1000.0,
                                each.body()));
            }
            xml.append("  </testsuite>\n");
        });
        return xml.append("</testsuites>\n").toString();
    }

    private static String escape(String text) {
        return TimelineRenderer.escape(text);
    }
}
