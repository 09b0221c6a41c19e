package dev.kaptan.conformance;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What passes, area by area, beside what the list has and nobody has written yet. */
final class ConformanceReport {

    private ConformanceReport() {}

    /** A misspelt area runs no test, which proves nothing. */
    static boolean isGood(List<ConformanceSuite.TestResult> results) {
        return !results.isEmpty() && results.stream().allMatch(ConformanceSuite.TestResult::passed);
    }

    static String of(List<ConformanceSuite.TestResult> results) {
        Map<String, ConformanceSuite.TestResult> bySentence =
                results.stream()
                        .collect(Collectors.toMap(ConformanceSuite.TestResult::sentence, Function.identity()));
        var text = new StringBuilder();
        ConformanceList.areas()
                .forEach((area, sentences) -> {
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
                                            .append(result.sentence())
                                            .append("\n           ")
                                            .append(result.failure())
                                            .append('\n'));
                });
        long passed = results.stream().filter(ConformanceSuite.TestResult::passed).count();
        return text.append("%d passed, %d failed%n".formatted(passed, results.size() - passed))
                .toString();
    }
}
