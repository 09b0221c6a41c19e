package dev.kaptan.api.engine.admission.podsecurity;

/**
 * What a Namespace asks of its Pods.
 *
 * @param enforce Pods that break it are refused
 * @param audit Pods that break it are noted in the audit log
 * @param warn clients that create Pods that break it are warned
 */
public record NamespacePolicy(LevelVersion enforce, LevelVersion audit, LevelVersion warn) {

    /** The same for all three modes. */
    public static NamespacePolicy of(LevelVersion level) {
        return new NamespacePolicy(level, level, level);
    }

    boolean privileged() {
        return enforce.privileged() && audit.privileged() && warn.privileged();
    }
}
