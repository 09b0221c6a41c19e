package dev.kaptan.api.engine.admission.podsecurity;

import java.util.Locale;

/** How much the Pods of a Namespace may do; later levels allow less. */
public enum PodSecurityLevel {
    PRIVILEGED,
    BASELINE,
    RESTRICTED;

    /** As labels and messages write it. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
