package dev.kaptan.runtime;

import static org.assertj.core.api.Assertions.fail;

import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/** Polls until a condition is true or a timeout expires. */
public final class Eventually {
    private Eventually() {}

    public static void within(Duration timeout, String what, BooleanSupplier condition)
            throws InterruptedException {
        Instant end = Instant.now().plus(timeout);
        while (!condition.getAsBoolean()) {
            if (Instant.now().isAfter(end)) {
                fail("not within %s: %s", timeout, what);
            }
            Thread.sleep(20);
        }
    }
}
