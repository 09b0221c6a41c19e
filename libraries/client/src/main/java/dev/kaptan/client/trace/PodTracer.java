package dev.kaptan.client.trace;

import org.jspecify.annotations.Nullable;

/**
 * Traces operations on Pods. The trace ID is the Pod's UID, so processes do not need to propagate
 * trace context.
 */
public interface PodTracer {

    /** An operation to trace. */
    @FunctionalInterface
    interface TracedOperation<T extends @Nullable Object, X extends Throwable> {
        T run() throws X;
    }

    /** Runs operations without tracing them. */
    PodTracer OFF =
            new PodTracer() {
                @Override
                public <T extends @Nullable Object, X extends Throwable> T trace(
                        TracedPod pod, String name, TracedOperation<T, X> tracedOperation)
                        throws X {
                    return tracedOperation.run();
                }

                @Override
                public <T extends @Nullable Object, X extends Throwable> T traceChild(
                        String name, TracedOperation<T, X> tracedOperation) throws X {
                    return tracedOperation.run();
                }
            };

    /**
     * Runs an operation on a Pod in a span.
     *
     * @param name the span name; upstream's name if there is one
     */
    <T extends @Nullable Object, X extends Throwable> T trace(
            TracedPod pod, String name, TracedOperation<T, X> tracedOperation) throws X;

    /**
     * Runs an operation in a child of this thread's current Pod span, or untraced if there is none.
     */
    <T extends @Nullable Object, X extends Throwable> T traceChild(
            String name, TracedOperation<T, X> tracedOperation) throws X;
}
