package dev.kaptan.exploration.report;

import dev.kaptan.exploration.property.Outcome;

import java.util.ArrayList;
import java.util.HashMap;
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
    public static List<Finding> of(List<CheckResult> results) {
        var findings = new ArrayList<Finding>();
        var byCause = new HashMap<String, Integer>();
        for (var result : results) {
            if (result.outcome() instanceof Outcome.Failed failed) {
                int index =
                        failed.causes().stream()
                                .filter(byCause::containsKey)
                                .mapToInt(byCause::get)
                                .min()
                                .orElse(findings.size());
                failed.causes().forEach(cause -> byCause.putIfAbsent(cause, index));
                if (index == findings.size()) {
                    findings.add(new Finding(result, failed, List.of()));
                } else {
                    var known = findings.get(index);
                    findings.set(
                            index,
                            new Finding(
                                    known.first,
                                    known.failure,
                                    Stream.concat(known.others.stream(), Stream.of(failed.title()))
                                            .toList()));
                }
            }
        }
        return findings;
    }
}
