package dev.kaptan.exploration.report;

import dev.kaptan.exploration.property.Check;
import dev.kaptan.exploration.property.Outcome;
import dev.kaptan.exploration.property.Property;
import dev.kaptan.observation.report.Baseline;

import java.time.Duration;
import java.util.List;
import java.util.TreeMap;

/** A check that has run. */
public record CheckResult(Check check, Outcome outcome, Duration time) {
    public Property property() {
        return check.property();
    }

    public String id() {
        return check.id();
    }

    /** Returns the line of a baseline that accepts a failure. */
    public String keyOf(Outcome.Failed failed) {
        return property().id() + ": " + Baseline.oneLine(failed.symptom());
    }

    public boolean isAcceptedBy(Baseline baseline) {
        return outcome instanceof Outcome.Failed failed && baseline.keys().contains(keyOf(failed));
    }

    /** Returns a baseline that accepts all failed checks. */
    public static String asBaseline(List<CheckResult> results) {
        var titles = new TreeMap<String, String>();
        for (var result : results) {
            if (result.outcome instanceof Outcome.Failed failed) {
                titles.putIfAbsent(result.keyOf(failed), failed.title());
            }
        }
        return Baseline.render("kaptan explore", titles);
    }
}
