package dev.kaptan.exploration.report;

import dev.kaptan.exploration.property.Check;
import dev.kaptan.exploration.property.Outcome;
import dev.kaptan.exploration.property.Property;

import java.time.Duration;

/** A check that has run. */
public record CheckResult(Check check, Outcome outcome, Duration time) {
    public Property property() {
        return check.property();
    }

    public String id() {
        return check.id();
    }
}
