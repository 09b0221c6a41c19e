package dev.kaptan.runtime;

/**
 * An optional feature of a container engine or host. If a feature is missing, limits and security
 * profiles that need it are skipped with a warning. Privileged containers, other users than root,
 * CDI devices and strict groups are rejected instead.
 */
public enum RuntimeFeature {
    /** Processes may be protected from the out-of-memory killer (needs CAP_SYS_RESOURCE). */
    NEGATIVE_OOM_SCORE,
    /** Privileged containers, with all capabilities and devices, are supported. */
    PRIVILEGED,
    /** Seccomp profiles are enforced. */
    SECCOMP,
    /** Containers have cgroups, which also restrict their devices and processes. */
    CGROUPS,
    /** Containers can have other users than root, and files can have other owners. */
    USER_IDS,
    /** Memory limits are enforced. */
    MEMORY_LIMIT,
    /** CPU quotas are enforced. */
    CPU_QUOTA,
    /** Huge page limits are enforced. */
    HUGE_PAGE_LIMIT,
    /** Devices can be requested by their CDI names. */
    CDI,
    /** The groups of an image can be ignored (KEP-3619). */
    SUPPLEMENTAL_GROUPS_POLICY,
    /** Containers outlive the agent's process, so one that is missing has been lost. */
    PERSISTENT_CONTAINERS
}
