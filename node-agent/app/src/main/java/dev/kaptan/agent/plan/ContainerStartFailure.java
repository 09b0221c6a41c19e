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

    /** How long the status shows {@code ErrImagePull} before it shows {@code ImagePullBackOff}. */
    private static final Duration ERROR_DISPLAY_TIME = Duration.ofSeconds(5);

    public static final String IMAGE_PULL = "ErrImagePull";

    public boolean isPull() {
        return reason.equals(IMAGE_PULL);
    }

    public Instant retryAt() {
        return backOff.since().plus(backOff.delay());
    }

    /**
     * Returns whether the status now shows {@code ImagePullBackOff} instead of {@code
     * ErrImagePull}.
     */
    public boolean showsBackOff(Instant now) {
        return isPull() && !now.isBefore(backOff.since().plus(ERROR_DISPLAY_TIME));
    }

    /** Returns the time of the next status change: the switch to ImagePullBackOff, or the retry. */
    public Instant nextChange(Instant now) {
        return isPull() && !showsBackOff(now)
                ? backOff.since().plus(ERROR_DISPLAY_TIME)
                : retryAt();
    }
}
