package dev.kaptan.api.engine.admission.podsecurity;

/**
 * The Pod Security levels of a Namespace, one per mode.
 *
 * @param enforce violating Pods are rejected
 * @param audit violations are recorded in the audit log
 * @param warn violations produce a warning for the client
 */
public record NamespacePolicy(LevelVersion enforce, LevelVersion audit, LevelVersion warn) {

    /** Uses the same level for all three modes. */
    public static NamespacePolicy of(LevelVersion level) {
        return new NamespacePolicy(level, level, level);
    }

    boolean privileged() {
        return enforce.privileged() && audit.privileged() && warn.privileged();
    }
}
