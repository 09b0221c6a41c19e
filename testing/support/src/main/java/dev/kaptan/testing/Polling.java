package dev.kaptan.testing;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

import java.time.Duration;

/**
 * Awaitility with the settings that all tests share.
 *
 * <p>Conditions run on the test's thread, so they see its thread-local state and its timeout.
 * Uncaught exceptions in other threads are ignored, because Awaitility's JVM-wide handler for them
 * would fail tests that inject faults.
 */
public final class Polling {

    /** The default timeout. It is generous because only failing tests wait this long. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration INTERVAL = Duration.ofMillis(20);

    private Polling() {}

    /** Starts a wait whose timeout message includes the description. */
    public static ConditionFactory await(String description) {
        return await(description, DEFAULT_TIMEOUT);
    }

    public static ConditionFactory await(String description, Duration timeout) {
        return await(timeout).alias(description);
    }

    public static ConditionFactory await(Duration timeout) {
        return Awaitility.await()
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(INTERVAL)
                .atMost(timeout);
    }
}
