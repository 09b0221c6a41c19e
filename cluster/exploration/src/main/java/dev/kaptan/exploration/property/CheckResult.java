package dev.kaptan.exploration.property;

import java.time.Duration;

/**
 * A check that has run.
 *
 * @param replay the ID of the check that shows the outcome again; empty if no single one does
 */
public record CheckResult(
        Property property, String id, String replay, Outcome outcome, Duration time) {}
