package dev.kaptan.plugin.controller;

import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.HasMetadata;

import java.util.Collection;
import java.util.function.Function;

/**
 * A rate-limited work queue of object keys, its event sources and its workers. A key that is added
 * several times before a worker takes it is reconciled once. A key that fails is retried with
 * client-go's exponential backoff, from 5 milliseconds to 1,000 seconds.
 *
 * <p>Configure it before {@link ControllerPlugin#create} returns it. The controller manager
 * implements this interface, and later releases may add methods.
 */
public interface Controller extends ControlLoop {

    /**
     * Also reconciles an object when a dependent of the given type changes, like
     * controller-runtime's {@code Owns}. A dependent has an owner reference with {@code controller:
     * true}.
     *
     * @return this controller
     */
    Controller owns(Class<? extends HasMetadata> type);

    /**
     * Also reconciles the keys that a changed object of the given type maps to, like
     * controller-runtime's {@code Watches}.
     *
     * @param mapper called with the states before and after a change, on a thread of this
     *     controller. If it throws or times out, it is retried with backoff
     * @return this controller
     */
    <T extends HasMetadata> Controller watches(
            Class<T> type, Function<? super T, ? extends Collection<ObjectKey>> mapper);

    /**
     * Sets how many keys are reconciled at the same time. The default is 1.
     *
     * @return this controller
     * @throws IllegalArgumentException if the count is less than 1
     */
    Controller workers(int count);

    /** Adds a key to the queue, for a change outside the cluster. Thread-safe; does not block. */
    void enqueue(ObjectKey key);
}
