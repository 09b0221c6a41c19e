package dev.kaptan.agent.plan;

import java.time.Duration;
import java.time.Instant;

/**
 * Why a container could not be started, and when to retry.
 *
 * @param reason the waiting reason, such as {@code ErrImagePull}
 * @param image the container or volume image that could not be pulled; "" for other failures
 */
public record ContainerStartFailure(
        String reason, String message, String image, RestartBackoff backOff) {

    /** How long the status shows the error before it shows the backoff. */
    private static final Duration ERROR_DISPLAY_TIME = Duration.ofSeconds(5);

    public static final String IMAGE_PULL = "ErrImagePull";

    public Instant retryAt() {
        return backOff.since().plus(backOff.delay());
    }

    /**
     * Returns whether the status now shows {@code ImagePullBackOff} instead of {@code
     * ErrImagePull}.
     */
    public boolean showsBackOff(Instant now) {
        return reason.equals(IMAGE_PULL) && !now.isBefore(backOff.since().plus(ERROR_DISPLAY_TIME));
    }

    /** Returns when this failure next changes the Pod's status. */
    public Instant nextChange(Instant now) {
        return reason.equals(IMAGE_PULL) && !showsBackOff(now)
                ? backOff.since().plus(ERROR_DISPLAY_TIME)
                : retryAt();
    }
}
