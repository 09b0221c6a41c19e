package dev.kaptan.api.engine.admission.podsecurity;

import org.jspecify.annotations.Nullable;

/**
 * A rule that a Pod breaks.
 *
 * @param reason names the rule
 * @param detail says what of the Pod breaks it
 */
record PodSecurityViolation(String reason, String detail) {

    /** None where nothing is to blame. */
    static @Nullable PodSecurityViolation by(String reason, String culprits, String deed) {
        return culprits.isEmpty() ? null : new PodSecurityViolation(reason, culprits + " " + deed);
    }

    @Override
    public String toString() {
        return reason + " (" + detail + ")";
    }
}
