package dev.kaptan.agent.plan;

import java.time.Duration;

/**
 * The decision to evict a Pod because of exceeded limits, node pressure, preemption for a critical
 * Pod, or node shutdown.
 *
 * @param reason the CamelCase status reason
 * @param grace the termination grace period of the Pod's containers
 * @param message the explanation for users
 * @param disruption whether the Pod gets the DisruptionTarget condition, which lets Jobs ignore the
 *     failure
 */
public record PodEviction(String reason, Duration grace, String message, boolean disruption) {
    public static final String REASON = "Evicted";

    /** Creates an eviction for node pressure or exceeded limits. */
    public PodEviction(Duration grace, String message, boolean disruption) {
        this(REASON, grace, message, disruption);
    }
}
