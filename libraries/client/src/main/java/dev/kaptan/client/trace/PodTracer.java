package dev.kaptan.client.trace;

import org.jspecify.annotations.Nullable;

/**
 * Times work on Pods. A Pod's trace has the Pod's uid as its id, so processes need not tell each
 * other where it began.
 */
public interface PodTracer {

    /** What is timed. */
    @FunctionalInterface
    interface TracedOperation<T extends @Nullable Object, X extends Throwable> {
        T run() throws X;
    }

    /** Does the work and times nothing. */
    PodTracer OFF =
            new PodTracer() {
                @Override
                public <T extends @Nullable Object, X extends Throwable> T of(
                        TracedPod pod, String name, TracedOperation<T, X> work) throws X {
                    return work.run();
                }

                @Override
                public <T extends @Nullable Object, X extends Throwable> T part(
                        String name, TracedOperation<T, X> work) throws X {
                    return work.run();
                }
            };

    /**
     * Does some work on a Pod.
     *
     * @param name of the work, upstream's where it has one
     */
    <T extends @Nullable Object, X extends Throwable> T of(
            TracedPod pod, String name, TracedOperation<T, X> work) throws X;

    /** Does a part of the work that this thread does on a Pod; nothing else is timed. */
    <T extends @Nullable Object, X extends Throwable> T part(String name, TracedOperation<T, X> work) throws X;
}
