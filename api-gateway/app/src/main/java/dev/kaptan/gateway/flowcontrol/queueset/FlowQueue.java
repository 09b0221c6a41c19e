package dev.kaptan.gateway.flowcontrol.queueset;

import java.util.ArrayDeque;

/** Requests of a few flows that wait for a seat, with the service that its flows got so far. */
final class FlowQueue {

    /** How long a request is taken to run until it is known; upstream's estimate. */
    private static final long ESTIMATED_NANOS = 3_000_000;

    final ArrayDeque<SeatTicket> waiting = new ArrayDeque<>();
    private int running;

    /** Nanoseconds of seats that were used; what is waiting longest without any goes first. */
    private long served;

    int load() {
        return waiting.size() + running;
    }

    long served() {
        return served;
    }

    /** A queue that had nothing to do gets no advantage over those that had. */
    void begin(long servedOfOthers) {
        if (load() == 0) {
            served = Math.max(served, servedOfOthers);
        }
    }

    void run() {
        running++;
        served += ESTIMATED_NANOS;
    }

    void end(long nanos) {
        running--;
        served += nanos - ESTIMATED_NANOS;
    }
}
