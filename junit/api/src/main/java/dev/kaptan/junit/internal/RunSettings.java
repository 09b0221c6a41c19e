package dev.kaptan.junit.internal;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The settings of one run of an exploration.
 *
 * @param fault the ID of an {@link InjectionPoint}; null for a run without a fault
 * @param ignoredFields dotted field paths by kind
 */
public record RunSettings(
        @Nullable String fault,
        Duration quietPeriod,
        Duration timeout,
        Map<String, List<String>> ignoredFields) {}
