package dev.kaptan.api.engine.admission.podsecurity;

import java.util.Locale;

/** A Pod Security level, from least to most restrictive. */
public enum PodSecurityLevel {
    PRIVILEGED,
    BASELINE,
    RESTRICTED;

    /** Returns the name used in labels and messages. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
