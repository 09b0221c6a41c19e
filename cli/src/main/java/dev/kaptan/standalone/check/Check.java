package dev.kaptan.standalone.check;

import dev.kaptan.standalone.check.Finding.Result;

import java.util.List;
import java.util.function.Function;

/**
 * Looks for what should not be.
 *
 * @param otherwise the result where anything is found
 * @param advice with {@code %s} for what was found
 */
record Check(
        String number,
        String title,
        Result otherwise,
        String advice,
        Function<Evidence, List<String>> offenders) {

    private static final int MOST_NAMED = 3;

    Finding on(Evidence evidence) {
        List<String> found = offenders.apply(evidence);
        return found.isEmpty()
                ? new Finding(number, title, Result.PASS, "")
                : new Finding(number, title, otherwise, advice.formatted(named(found)));
    }

    private static String named(List<String> found) {
        String first = String.join(", ", found.subList(0, Math.min(found.size(), MOST_NAMED)));
        int others = found.size() - MOST_NAMED;
        return others > 0 ? first + " and " + others + " more" : first;
    }
}
