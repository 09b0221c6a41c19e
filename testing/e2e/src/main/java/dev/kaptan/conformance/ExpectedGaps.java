package dev.kaptan.conformance;

import dev.kaptan.conformance.ConformanceSuite.TestResult;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tests that a {@link Form} is expected to fail, from {@code gaps.tsv}. */
record ExpectedGaps(List<Gap> gaps) {

    /**
     * @param failure a part of the expected message, so that another failure still counts
     */
    record Gap(List<Form> forms, String testName, String failure, String reason) {

        private String judge(TestResult result) {
            if (result.passed()) {
                return "it has passed, but gaps.tsv says: " + reason;
            }
            return result.failure().contains(failure) ? "" : result.failure();
        }
    }

    static ExpectedGaps read() {
        return parse(ConformanceTestList.rows("gaps.tsv"));
    }

    /**
     * @param rows each has forms, a part of one test's name, a part of its failure, and a reason
     * @throws IllegalArgumentException if a form or a test is unknown
     */
    static ExpectedGaps parse(List<List<String>> rows) {
        var gaps = new ArrayList<Gap>();
        for (var row : rows) {
            var forms =
                    Stream.of(row.getFirst().toUpperCase(Locale.ROOT).split(","))
                            .map(Form::valueOf)
                            .toList();
            var name = ConformanceTestList.oneOf(ConformanceSuite.formTestNames(), row.get(1));
            gaps.add(new Gap(forms, name, row.get(2), row.get(3)));
        }
        return new ExpectedGaps(gaps);
    }

    Optional<Gap> of(Form form, String testName) {
        return gaps.stream()
                .filter(gap -> gap.forms().contains(form) && gap.testName().equals(testName))
                .findFirst();
    }

    /**
     * Returns the result with an expected failure as a pass, and an unexpected pass as a failure.
     */
    TestResult judge(Form form, TestResult result) {
        return of(form, result.testName())
                .map(gap -> new TestResult(result.testName(), gap.judge(result)))
                .orElse(result);
    }

    /** Returns the table in {@code docs/reference/platforms.md}, with one row for each reason. */
    String markdown() {
        var table = new StringBuilder("| Test | Fails for | Reason |\n|---|---|---|\n");
        gaps.stream()
                .collect(
                        Collectors.groupingBy(
                                gap ->
                                        gap.forms().stream()
                                                        .map(Form::title)
                                                        .collect(Collectors.joining(", "))
                                                + " | "
                                                + gap.reason(),
                                LinkedHashMap::new,
                                Collectors.mapping(Gap::testName, Collectors.joining("<br>"))))
                .forEach((cells, tests) -> table.append("| %s | %s |\n".formatted(tests, cells)));
        return table.toString();
    }
}
