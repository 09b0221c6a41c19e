package dev.kaptan.runtime;

/**
 * An optional feature of an engine or host. Without it, a requested limit or protection is skipped
 * with a warning, and a privileged container or a named device is rejected.
 */
public enum RuntimeFeature {
    /** Processes may be protected from the out-of-memory killer (needs CAP_SYS_RESOURCE). */
    NEGATIVE_OOM_SCORE,
    /** Privileged containers, with all capabilities and devices, are supported. */
    PRIVILEGED,
    /** Seccomp profiles are enforced. */
    SECCOMP,
    /** Memory limits are enforced. */
    MEMORY_LIMIT,
    /** CPU quotas are enforced. */
    CPU_QUOTA,
    /** Huge page limits are enforced. */
    HUGE_PAGE_LIMIT,
    /** Devices can be requested by their CDI names. */
    CDI
}
