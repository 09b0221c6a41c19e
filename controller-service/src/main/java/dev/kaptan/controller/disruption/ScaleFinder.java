package dev.kaptan.controller.disruption;

import io.fabric8.kubernetes.api.model.OwnerReference;

import org.jspecify.annotations.Nullable;

/** Looks up the desired replica count of a Pod's controller. */
interface ScaleFinder {
    /**
     * The scale of a controller.
     *
     * @param uid the UID of the scaled object; for a ReplicaSet owned by a Deployment, the
     *     Deployment's
     */
    record ControllerScale(String uid, int replicas) {}

    /**
     * Returns the scale of a Pod's controller, or null if the controller was deleted.
     *
     * @throws NoScaleException if the controller's kind has no scale subresource
     */
    @Nullable ControllerScale of(String namespace, OwnerReference controller);

    /** Thrown for a kind that has no scale subresource. */
    final class NoScaleException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** Creates the exception for a resource such as {@code jobs.batch}. */
        NoScaleException(String resource) {
            super(resource + " does not implement the scale subresource");
        }
    }
}
