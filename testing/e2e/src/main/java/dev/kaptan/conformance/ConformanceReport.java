package dev.kaptan.conformance;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Summarizes the results by area, including the upstream conformance tests that are not implemented
 * yet.
 */
final class ConformanceReport {

    private ConformanceReport() {}

    /**
     * Returns whether all tests passed. No tests count as a failure, to catch a misspelled filter.
     */
    static boolean isSuccess(List<ConformanceSuite.TestResult> results) {
        return !results.isEmpty() && results.stream().allMatch(ConformanceSuite.TestResult::passed);
    }

    static String of(List<ConformanceSuite.TestResult> results) {
        Map<String, ConformanceSuite.TestResult> bySentence =
                results.stream()
                        .collect(
                                Collectors.toMap(
                                        ConformanceSuite.TestResult::testName,
                                        Function.identity()));
        var text = new StringBuilder();
        var areas = new TreeMap<>(ConformanceTestList.areas());
        var local = FormScenarios.scenarios().stream().map(ConformanceScenario::name).toList();
        if (local.stream().anyMatch(bySentence::containsKey)) {
            areas.put("local cluster", local);
        }
        areas.forEach((area, sentences) -> {
            var known =
                    sentences.stream()
                            .filter(bySentence::containsKey)
                            .map(bySentence::get)
                            .toList();
            long passed = known.stream().filter(ConformanceSuite.TestResult::passed).count();
            text.append(
                    "%-28s %3d passed %3d failed %3d not run%n"
                            .formatted(
                                    area,
                                    passed,
                                    known.size() - passed,
                                    sentences.size() - known.size()));
            known.stream()
                    .filter(result -> !result.passed())
                    .forEach(result ->
                            text.append("    FAILED ")
                                    .append(result.testName())
                                    .append("\n           ")
                                    .append(result.failure())
                                    .append('\n'));
        });
        long passed = results.stream().filter(ConformanceSuite.TestResult::passed).count();
        return text.append("%d passed, %d failed%n".formatted(passed, results.size() - passed))
                .toString();
    }
}
