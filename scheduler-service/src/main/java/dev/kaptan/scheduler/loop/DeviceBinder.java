package dev.kaptan.scheduler.loop;

import dev.kaptan.scheduler.model.PodInfo;

import org.jspecify.annotations.Nullable;

/** Reserves devices for a Pod's ResourceClaims and writes the allocations. */
public interface DeviceBinder {

    /** The no-op implementation for a cluster without ResourceClaims. */
    DeviceBinder NONE =
            new DeviceBinder() {
                @Override
                public Reservation reserve(PodInfo pod, String nodeName) {
                    return Reservation.EMPTY;
                }

                @Override
                public void releaseIdle(PodInfo pod) {}
            };

    /**
     * Reserves devices on the Node for a Pod. Runs in the scheduling loop and makes no API calls.
     *
     * @return the reservation, or null if the devices were taken in the meantime
     */
    @Nullable Reservation reserve(PodInfo pod, String nodeName);

    /**
     * Deallocates an unschedulable Pod's claims that no other Pod uses, so that they can be
     * allocated on another Node. Blocks until the API server responds and never throws.
     */
    void releaseIdle(PodInfo pod);

    /**
     * Devices reserved for a Pod that is being bound. The methods block until the API server
     * responds.
     */
    interface Reservation {

        /** The reservation of a Pod without ResourceClaims. */
        Reservation EMPTY =
                new Reservation() {
                    @Override
                    public void write() {}

                    @Override
                    public void unreserve() {}
                };

        /**
         * Writes the allocations to the ResourceClaims.
         *
         * @throws RuntimeException if the allocation fails; the message gives the reason
         */
        void write();

        /** Releases the devices after a failed binding, whether or not they were written. */
        void unreserve();
    }
}
