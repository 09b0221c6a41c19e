package dev.kaptan.controller.disruption;

import io.fabric8.kubernetes.api.model.OwnerReference;

import org.jspecify.annotations.Nullable;

/** Tells how many Pods a controller wants. */
interface ScaleFinder {
    /**
     * The scale of a controller.
     *
     * @param uid of the object that has the scale: for a ReplicaSet of a Deployment, the latter's
     */
    record ControllerScale(String uid, int replicas) {}

    /**
     * The scale of the controller of a Pod, or null where it is gone.
     *
     * @throws NoScaleException where its kind has none
     */
    @Nullable ControllerScale of(String namespace, OwnerReference controller);

    /** A kind whose objects have no number of replicas. */
    final class NoScaleException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /**
         * @param resource such as {@code jobs.batch}
         */
        NoScaleException(String resource) {
            super(resource + " does not implement the scale subresource");
        }
    }
}
