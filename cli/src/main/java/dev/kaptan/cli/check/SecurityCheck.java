package dev.kaptan.cli.check;

import dev.kaptan.cli.check.CheckFinding.Result;

import java.util.List;
import java.util.function.Function;

/**
 * Looks for what should not be.
 *
 * @param otherwise the result where anything is found
 * @param advice with {@code %s} for what was found
 */
record SecurityCheck(
        String number,
        String title,
        Result otherwise,
        String advice,
        Function<CheckInput, List<String>> offenders) {

    private static final int MOST_NAMED = 3;

    CheckFinding on(CheckInput evidence) {
        List<String> found = offenders.apply(evidence);
        return found.isEmpty()
                ? new CheckFinding(number, title, Result.PASS, "")
                : new CheckFinding(number, title, otherwise, advice.formatted(named(found)));
    }

    private static String named(List<String> found) {
        String first = String.join(", ", found.subList(0, Math.min(found.size(), MOST_NAMED)));
        int others = found.size() - MOST_NAMED;
        return others > 0 ? first + " and " + others + " more" : first;
    }
}
