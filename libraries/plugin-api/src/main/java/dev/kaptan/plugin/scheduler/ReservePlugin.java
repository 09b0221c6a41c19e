package dev.kaptan.plugin.scheduler;

import org.jspecify.annotations.Nullable;

/**
 * Holds resources for a Pod from the choice of its Node until it is bound, like upstream's {@code
 * Reserve}, {@code PreBind} and {@code Unreserve}. The built-in VolumeBinding and DynamicResources
 * come first.
 */
@FunctionalInterface
public non-sealed interface ReservePlugin extends SchedulerPlugin {

    /**
     * Reserves resources in the plugin's memory, so that the next Pod cannot get them. A call that
     * throws or times out is not followed by {@link Reservation#unreserve}.
     *
     * @return null if the Pod needs nothing from this plugin
     */
    @Nullable Reservation reserve(PodInfo pod, String nodeName);

    /** The resources of one Pod on one Node. Its methods may make API requests. */
    @FunctionalInterface
    interface Reservation {

        /**
         * Makes the resources ready, after all permits and before the Pod is bound.
         *
         * @throws RuntimeException to fail the attempt
         */
        default void preBind() {}

        /**
         * Releases the resources after a failed attempt, whether or not {@link #preBind} ran.
         * Reservations are released in reverse order. An exception is only logged.
         */
        void unreserve();
    }
}
