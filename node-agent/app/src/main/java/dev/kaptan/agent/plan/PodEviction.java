package dev.kaptan.agent.plan;

import java.time.Duration;

/**
 * The decision to evict a Pod because of exceeded limits, node pressure, preemption for a critical
 * Pod, or node shutdown.
 *
 * @param reason the CamelCase status reason
 * @param grace the termination grace period of its containers
 * @param message the explanation for users
 * @param disruption whether the Pod is not at fault, so that Jobs need not count the failure
 */
public record PodEviction(String reason, Duration grace, String message, boolean disruption) {
    public static final String REASON = "Evicted";

    /** Creates an eviction for node pressure or exceeded limits. */
    public PodEviction(Duration grace, String message, boolean disruption) {
        this(REASON, grace, message, disruption);
    }
}
