package dev.kaptan.api.engine.podsecurity;

import org.jspecify.annotations.Nullable;

/**
 * A rule that a Pod breaks.
 *
 * @param reason names the rule
 * @param detail says what of the Pod breaks it
 */
record Violation(String reason, String detail) {

    /** None where nothing is to blame. */
    static @Nullable Violation by(String reason, String culprits, String deed) {
        return culprits.isEmpty() ? null : new Violation(reason, culprits + " " + deed);
    }

    @Override
    public String toString() {
        return reason + " (" + detail + ")";
    }
}
