package dev.kaptan.api.engine.server.flowcontrol.queueset;

import java.util.ArrayDeque;

/**
 * A queue of requests that wait for a seat. It is shared by a few flows and tracks the service time
 * that they have received.
 */
final class FlowQueue {

    /** Upstream's estimate of a request's duration, used until the actual one is known. */
    private static final long ESTIMATED_NANOS = 3_000_000;

    final ArrayDeque<SeatTicket> waiting = new ArrayDeque<>();
    private int running;

    /** The seat time used so far, in nanoseconds. The least served queue goes first. */
    private long serviceNanos;

    int load() {
        return waiting.size() + running;
    }

    long serviceNanos() {
        return serviceNanos;
    }

    /**
     * If this queue is idle, raises its service time to the level's virtual time, so that being
     * idle earns it no advantage over busy queues.
     */
    void syncVirtualTime(long virtualTime) {
        if (load() == 0) {
            serviceNanos = Math.max(serviceNanos, virtualTime);
        }
    }

    void run() {
        running++;
        serviceNanos += ESTIMATED_NANOS;
    }

    void end(long nanos) {
        running--;
        serviceNanos += nanos - ESTIMATED_NANOS;
    }
}
