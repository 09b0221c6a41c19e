package dev.kaptan.junit.internal;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The settings of all runs of an exploration.
 *
 * @param ignoredFields dotted field paths by kind
 */
public record RunSettings(
        Duration quietPeriod, Duration timeout, Map<String, List<String>> ignoredFields) {}
