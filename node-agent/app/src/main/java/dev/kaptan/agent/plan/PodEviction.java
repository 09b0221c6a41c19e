package dev.kaptan.agent.plan;

import java.time.Duration;

/**
 * A Pod must leave the node: it exceeds its limits, or the node runs short of something, needs the
 * room for a critical Pod, or goes down.
 *
 * @param reason of the Pod's end, one CamelCase word
 * @param grace how long its containers have to end
 * @param message tells users why
 * @param disruption whether it goes through no fault of its own, which Jobs need not count
 */
public record PodEviction(String reason, Duration grace, String message, boolean disruption) {
    public static final String REASON = "Evicted";

    /** Because the node runs short of something, or the Pod exceeds its limits. */
    public PodEviction(Duration grace, String message, boolean disruption) {
        this(REASON, grace, message, disruption);
    }
}
