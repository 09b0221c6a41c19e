package dev.kaptan.exploration.report;

import dev.kaptan.exploration.property.CheckResult;
import dev.kaptan.exploration.property.Outcome;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * The failed checks with one cause.
 *
 * @param first the check that describes the finding
 * @param others the titles of the other checks
 */
public record Finding(CheckResult first, Outcome.Failed failure, List<String> others) {

    /** Merges the failures among some results. */
    static List<Finding> of(List<CheckResult> results) {
        var byCause = new LinkedHashMap<String, Finding>();
        for (var result : results) {
            if (result.outcome() instanceof Outcome.Failed failed) {
                byCause.merge(
                        failed.cause(),
                        new Finding(result, failed, List.of()),
                        (known, next) ->
                                new Finding(
                                        known.first,
                                        known.failure,
                                        Stream.concat(
                                                        known.others.stream(),
                                                        Stream.of(failed.title()))
                                                .toList()));
            }
        }
        return List.copyOf(byCause.values());
    }
}
