package dev.kaptan.scheduler.loop;

import dev.kaptan.scheduler.model.PodId;

/** The port through which Pods get their Node. */
@FunctionalInterface
public interface Binder {

    /**
     * Binds the Pod; blocks until the API has answered.
     * @throws UnknownOutcomeException when nobody knows whether it is bound
     * @throws RuntimeException when the Pod is not bound to that Node; its message says why
     */
    void bind(PodId pod, String nodeName);

    /** The Pod may be bound, now or in a moment. */
    final class UnknownOutcomeException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        public UnknownOutcomeException(RuntimeException cause) {
            super(cause.getMessage(), cause);
        }
    }
}
