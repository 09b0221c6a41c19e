package dev.kaptan.build.tests;

import dev.kaptan.build.tests.ShardRecord.Entry;
import dev.kaptan.build.tests.ShardRecord.Outcome;

import org.w3c.dom.Element;
import org.xml.sax.SAXException;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

import javax.xml.parsers.ParserConfigurationException;

/**
 * The JUnit reports of upstream's conformance suite, as Ginkgo writes them for Hydrophone and
 * Sonobuoy (ADR 141). A report also lists the tests that its run has skipped, so it names the whole
 * set whatever the focus was.
 *
 * @param attempts for each conformance test, whether each of its runs has passed
 */
record ConformanceRuns(Map<String, List<Boolean>> attempts, long seconds) {

    static final Shard SHARD = new Shard("upstream/conformance", List.of(), List.of());

    /** Each release that Kaptan serves has more. Fewer means that the skipped ones were removed. */
    static final int MIN_TESTS = 400;

    private static final int MAX_ATTEMPTS = 2;
    private static final int MAX_NAMES = 10;

    /**
     * @param files in the order of their runs
     * @throws IllegalArgumentException if they are not the reports of real runs of the whole suite
     */
    static ConformanceRuns read(List<Path> files) throws IOException {
        var attempts = new TreeMap<String, List<Boolean>>();
        double seconds = 0;
        for (var file : files) {
            var report = parse(file);
            for (var test : TestReport.children(report, "testcase").toList()) {
                var name = test.getAttribute("name");
                if (name.contains("[Conformance]")) {
                    var results = attempts.computeIfAbsent(name, _ -> new ArrayList<>());
                    var status = test.getAttribute("status");
                    if (!status.equals("skipped") && !status.equals("pending")) {
                        results.add(status.equals("passed"));
                    }
                }
            }
            seconds += Double.parseDouble("0" + report.getAttribute("time"));
        }
        if (attempts.size() < MIN_TESTS) {
            throw new IllegalArgumentException(
                    "the reports list only %d conformance tests: give Ginkgo's own junit_01.xml"
                            .formatted(attempts.size()));
        }
        return new ConformanceRuns(attempts, (long) seconds);
    }

    private static Element parse(Path file) throws IOException {
        try {
            var report = TestReport.root(file.toFile());
            // A dry run reports each test as passed, and Ginkgo's retries hide the failures.
            TestReport.children(report, "property")
                    .map(each -> each.getAttribute("name") + "=" + each.getAttribute("value"))
                    .filter(each -> each.matches("DryRun=true|FlakeAttempts=(?![01]$).*"))
                    .findFirst()
                    .ifPresent(setting -> {
                        throw new IllegalArgumentException(
                                "%s has %s: run the suite without it".formatted(file, setting));
                    });
            return report;
        } catch (SAXException | ParserConfigurationException e) {
            throw new IllegalArgumentException(file + " is not a report: " + e.getMessage(), e);
        }
    }

    /** A test must have passed in its last run, and may have failed once before. */
    Entry entry(SourceHash sources, Instant end) {
        var failed =
                tests(runs ->
                        runs.contains(false)
                                && (!runs.getLast()
                                        || runs.stream().filter(passed -> !passed).count()
                                                >= MAX_ATTEMPTS));
        var skipped = tests(List::isEmpty);
        var flaky = tests(runs -> runs.contains(false));
        var outcome = Outcome.PASSED;
        var detail = attempts.size() + " passed";
        if (!failed.isEmpty()) {
            outcome = Outcome.FAILED;
            detail = describe(failed, "failed");
        } else if (!skipped.isEmpty()) {
            outcome = Outcome.INCOMPLETE;
            detail = describe(skipped, "did not run");
        } else if (!flaky.isEmpty()) {
            outcome = Outcome.FLAKY;
            detail = describe(flaky, "passed in a second run, and the others in the first");
        }
        return new Entry(SHARD.name(), sources.inputsOf(SHARD), outcome, seconds, end, detail);
    }

    private List<String> tests(Predicate<List<Boolean>> condition) {
        return attempts.keySet().stream()
                .filter(name -> condition.test(attempts.get(name)))
                .toList();
    }

    private String describe(List<String> tests, String result) {
        return "%d of %d %s: %s"
                .formatted(
                        tests.size(),
                        attempts.size(),
                        result,
                        String.join("; ", tests.stream().limit(MAX_NAMES).toList()));
    }
}
