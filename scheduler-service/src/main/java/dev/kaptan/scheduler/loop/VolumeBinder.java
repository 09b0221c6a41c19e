package dev.kaptan.scheduler.loop;

import dev.kaptan.scheduler.model.PodInfo;

import java.util.function.BooleanSupplier;

/** The port through which the claims of a Pod get their volumes. */
@FunctionalInterface
public interface VolumeBinder {

    /**
     * Has the Pod's claims bound for that Node; blocks until they are, which may take minutes.
     *
     * @param wanted whether the Pod still needs them
     * @throws RuntimeException when they are not bound; its message says why
     */
    void bind(PodInfo pod, String nodeName, BooleanSupplier wanted);
}
