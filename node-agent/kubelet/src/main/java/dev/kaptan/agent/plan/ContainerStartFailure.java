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

    /** How long the status shows an error before it shows the backoff that follows. */
    private static final Duration ERROR_DISPLAY_TIME = Duration.ofSeconds(5);

    public static final String IMAGE_PULL = "ErrImagePull";
    public static final String RUN = "RunContainerError";
    public static final String POST_START = "PostStartHookError";

    public boolean isPull() {
        return reason.equals(IMAGE_PULL);
    }

    /**
     * Returns whether the failure counts as a crash, so that the crash backoff delays the retry.
     */
    public boolean leftExitedContainer() {
        return reason.equals(RUN) || reason.equals(POST_START);
    }

    public Instant retryAt() {
        return backOff.since().plus(backOff.delay());
    }

    /**
     * Returns whether the status now shows {@code ImagePullBackOff} or {@code CrashLoopBackOff}
     * instead of the error.
     */
    public boolean showsBackOff(Instant now) {
        return (isPull() || leftExitedContainer())
                && !now.isBefore(backOff.since().plus(ERROR_DISPLAY_TIME));
    }

    /** Returns the time of the next status change: the switch to the backoff, or the retry. */
    Instant nextChange(Instant now, Instant retry) {
        var displayEnd = backOff.since().plus(ERROR_DISPLAY_TIME);
        return now.isBefore(displayEnd) && displayEnd.isBefore(retry) ? displayEnd : retry;
    }
}
