package dev.kaptan.cli.check;

import dev.kaptan.cli.check.CisBenchmarkFinding.Result;

import java.util.List;
import java.util.function.Function;

/**
 * One check of the CIS Kubernetes Benchmark.
 *
 * @param severity the result if any offenders are found
 * @param advice the remediation, with {@code %s} for the offenders
 */
record SecurityCheck(
        String number,
        String title,
        Result severity,
        String advice,
        Function<CheckInput, List<String>> offenders) {

    private static final int MAX_LISTED = 3;

    CisBenchmarkFinding run(CheckInput checkInput) {
        List<String> found = offenders.apply(checkInput);
        return found.isEmpty()
                ? new CisBenchmarkFinding(number, title, Result.PASS, "")
                : new CisBenchmarkFinding(
                        number, title, severity, advice.formatted(summarize(found)));
    }

    private static String summarize(List<String> found) {
        String first = String.join(", ", found.subList(0, Math.min(found.size(), MAX_LISTED)));
        int others = found.size() - MAX_LISTED;
        return others > 0 ? first + " and " + others + " more" : first;
    }
}
