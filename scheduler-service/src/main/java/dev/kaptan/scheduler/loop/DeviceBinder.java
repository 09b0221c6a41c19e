package dev.kaptan.scheduler.loop;

import dev.kaptan.scheduler.model.PodInfo;

import org.jspecify.annotations.Nullable;

/** The port through which the ResourceClaims of Pods get their devices. */
public interface DeviceBinder {

    /** Of a cluster without ResourceClaims. */
    DeviceBinder NONE =
            new DeviceBinder() {
                @Override
                public Reservation reserve(PodInfo pod, String nodeName) {
                    return Reservation.NOTHING;
                }

                @Override
                public void releaseIdle(PodInfo pod) {}
            };

    /**
     * Keeps devices of that Node for a Pod. The scheduling loop calls it, and it asks nobody.
     *
     * @return null if others were faster
     */
    @Nullable Reservation reserve(PodInfo pod, String nodeName);

    /**
     * Takes devices from claims that no other Pod uses, since they are where this Pod cannot go.
     * Blocks until the API has answered, and never throws.
     */
    void releaseIdle(PodInfo pod);

    /** Devices on their way to a Pod. Its methods block until the API has answered. */
    interface Reservation {

        /** Of a Pod without ResourceClaims. */
        Reservation NOTHING =
                new Reservation() {
                    @Override
                    public void write() {}

                    @Override
                    public void giveBack() {}
                };

        /**
         * Writes down that the Pod has them.
         *
         * @throws RuntimeException when it does not get them; its message says why
         */
        void write();

        /** The Pod is not bound: others may have them, as far as they were written or not. */
        void giveBack();
    }
}
