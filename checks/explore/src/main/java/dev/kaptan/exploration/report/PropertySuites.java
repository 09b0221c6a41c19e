package dev.kaptan.exploration.report;

import dev.kaptan.exploration.property.Outcome;
import dev.kaptan.observation.report.JunitXmlReport;
import dev.kaptan.observation.report.JunitXmlReport.TestCase;

import java.util.LinkedHashMap;
import java.util.List;

/** The results of an exploration as JUnit XML. */
public final class PropertySuites {

    private PropertySuites() {}

    /** Returns a suite for each property. */
    public static String render(ExplorationReport report) {
        var suites = new LinkedHashMap<String, List<TestCase>>();
        report.byProperty()
                .forEach((property, results) ->
                        suites.put(
                                property.id(),
                                results.stream().map(each -> testCase(report, each)).toList()));
        return JunitXmlReport.render("kaptan explore", suites);
    }

    private static TestCase testCase(ExplorationReport report, CheckResult result) {
        var name = result.id();
        var time = result.time();
        return switch (result.outcome()) {
            case Outcome.Passed passed -> TestCase.passed(name, time);
            case Outcome.Skipped(var reason) -> TestCase.skipped(name, time, reason);
            case Outcome.Noted(var text) -> TestCase.skipped(name, time, text);
            case Outcome.Failed failed when result.isAcceptedBy(report.baseline()) ->
                    TestCase.skipped(name, time, "the baseline accepts: " + failed.title());
            case Outcome.Failed failed ->
                    TestCase.failed(name, time, failed.title(), report.details(result, failed));
        };
    }
}
