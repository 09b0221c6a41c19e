package dev.kaptan.plugin.scheduler;

import java.time.Duration;
import java.util.Objects;

/** The result of a {@link PermitPlugin}. */
public sealed interface PermitResult {

    /** The Pod may be bound. */
    PermitResult ALLOWED = new Allowed();

    /** The Pod may be bound. */
    record Allowed() implements PermitResult {}

    /**
     * The Pod's reservations are released, and it is retried with backoff.
     *
     * @param reason part of the message in the Pod's {@code PodScheduled} condition
     */
    record Rejected(String reason) implements PermitResult {}

    /**
     * The Pod is among the {@link Handle#waitingPods} from the time that {@code permit} has
     * returned until the plugin allows or rejects it, or it is deleted.
     *
     * @param timeout when the Pod is rejected; at most 15 minutes count, as upstream
     */
    record Wait(Duration timeout) implements PermitResult {
        /** Rejects a null timeout. */
        public Wait {
            Objects.requireNonNull(timeout, "timeout");
        }
    }
}
