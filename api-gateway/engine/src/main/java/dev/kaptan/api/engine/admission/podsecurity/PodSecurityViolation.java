package dev.kaptan.api.engine.admission.podsecurity;

import org.jspecify.annotations.Nullable;

/**
 * A Pod Security check that a Pod fails.
 *
 * @param reason names the check
 * @param detail describes the offending settings
 */
record PodSecurityViolation(String reason, String detail) {

    /** Returns a violation by the named Pod or containers, or null if none are named. */
    static @Nullable PodSecurityViolation by(String reason, String offenders, String requirement) {
        return offenders.isEmpty()
                ? null
                : new PodSecurityViolation(reason, offenders + " " + requirement);
    }

    @Override
    public String toString() {
        return reason + " (" + detail + ")";
    }
}
