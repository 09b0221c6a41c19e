package dev.kaptan.conformance;

import java.util.Objects;

/** Assertions whose failure messages include the observed value. */
final class Expect {

    private Expect() {}

    static void that(boolean condition, String what, Object seen) {
        if (!condition) {
            throw new AssertionError("expected " + what + ", but saw " + seen);
        }
    }

    static void same(Object expected, Object seen, String what) {
        if (!Objects.equals(expected, seen)) {
            throw new AssertionError(
                    "expected %s to be %s, but it was %s".formatted(what, expected, seen));
        }
    }
}
