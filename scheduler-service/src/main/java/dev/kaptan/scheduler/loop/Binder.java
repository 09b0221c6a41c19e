package dev.kaptan.scheduler.loop;

import dev.kaptan.scheduler.model.PodId;

/** Binds Pods to Nodes. */
@FunctionalInterface
public interface Binder {

    /**
     * Binds the Pod, blocking until the API server responds.
     *
     * @throws UnknownOutcomeException if it is unknown whether the Pod was bound
     * @throws RuntimeException if the Pod was not bound to that Node; the message gives the reason
     */
    void bind(PodId pod, String nodeName);

    /** Thrown when the binding may have succeeded or may still succeed. */
    final class UnknownOutcomeException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        public UnknownOutcomeException(RuntimeException cause) {
            super(cause.getMessage(), cause);
        }
    }
}
