package dev.kaptan.scheduler.loop;

import dev.kaptan.scheduler.model.PodInfo;

import java.util.function.BooleanSupplier;

/** Binds a Pod's PersistentVolumeClaims. */
@FunctionalInterface
public interface VolumeBinder {

    /**
     * Binds the Pod's claims for the Node and blocks until they are bound, which can take minutes.
     *
     * @param stillNeeded polled while waiting; false aborts the wait
     * @throws RuntimeException if binding fails; the message gives the reason
     */
    void bind(PodInfo pod, String nodeName, BooleanSupplier stillNeeded);
}
