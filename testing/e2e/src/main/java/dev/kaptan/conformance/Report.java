package dev.kaptan.conformance;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What passes, area by area, beside what the list has and nobody has written yet. */
final class Report {

    private Report() {}

    /** A misspelt area runs no test, which proves nothing. */
    static boolean isGood(List<Suite.Result> results) {
        return !results.isEmpty() && results.stream().allMatch(Suite.Result::passed);
    }

    static String of(List<Suite.Result> results) {
        Map<String, Suite.Result> bySentence =
                results.stream()
                        .collect(Collectors.toMap(Suite.Result::sentence, Function.identity()));
        var text = new StringBuilder();
        ConformanceList.areas()
                .forEach((area, sentences) -> {
                    var known =
                            sentences.stream()
                                    .filter(bySentence::containsKey)
                                    .map(bySentence::get)
                                    .toList();
                    long passed = known.stream().filter(Suite.Result::passed).count();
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
        long passed = results.stream().filter(Suite.Result::passed).count();
        return text.append("%d passed, %d failed%n".formatted(passed, results.size() - passed))
                .toString();
    }
}
