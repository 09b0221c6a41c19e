package dev.kaptan.exploration.judge;

import dev.kaptan.observation.state.Difference;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A run that failed, or ended in the wrong state.
 *
 * @param differences empty if the run failed
 */
public record Problem(RunResult run, List<Difference> differences) {

    private static final int MAX_DIFFERENCES = 8;

    /** Returns a value that is equal for problems with the same symptoms. */
    public List<String> symptoms() {
        var failure = run.failure();
        return failure == null
                ? differences.stream().map(Difference::location).toList()
                : List.of(run.scenario().name() + " " + failure.reason());
    }

    /** Returns the failure, or the first differences, missing and unexpected objects first. */
    public String describe() {
        var failure = run.failure();
        if (failure != null) {
            return String.valueOf(failure.getMessage());
        }
        var shown =
                differences.stream()
                        .sorted(Comparator.comparing(Difference.Field.class::isInstance))
                        .limit(MAX_DIFFERENCES)
                        .map(Difference::describe)
                        .collect(Collectors.joining("\n"));
        int more = differences.size() - MAX_DIFFERENCES;
        return more > 0 ? shown + "\n(" + more + " more differences)" : shown;
    }
}
