package dev.kaptan.runtime;

/**
 * What not every engine and host can do. Elsewhere a limit or protection that is asked for is left
 * out with a warning, and a privileged container or a named device is refused.
 */
public enum RuntimeFeature {
    /** Processes may be protected from the out-of-memory killer (needs CAP_SYS_RESOURCE). */
    NEGATIVE_OOM_SCORE,
    /** Containers with every capability and device. */
    PRIVILEGED,
    /** Containers filtered by a seccomp profile. */
    SECCOMP,
    /** Memory limits are enforced. */
    MEMORY_LIMIT,
    /** CPU quotas are enforced. */
    CPU_QUOTA,
    /** Containers get no more huge pages than they ask for. */
    HUGE_PAGE_LIMIT,
    /** Devices by the names that CDI specifications on the host give them. */
    CDI
}
