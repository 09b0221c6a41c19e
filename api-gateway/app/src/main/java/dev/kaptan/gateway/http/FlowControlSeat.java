package dev.kaptan.gateway.http;

import jakarta.servlet.http.HttpServletRequest;

/** The concurrency slot that a request holds. Releasing it is idempotent. */
@FunctionalInterface
public interface FlowControlSeat {

    void release();

    /** Attaches the seat to its request. */
    static void attach(HttpServletRequest request, FlowControlSeat seat) {
        request.setAttribute(FlowControlSeat.class.getName(), seat);
    }

    /** Releases a request's seat early, because an established watch is cheap. */
    static void release(HttpServletRequest request) {
        if (request.getAttribute(FlowControlSeat.class.getName()) instanceof FlowControlSeat seat) {
            seat.release();
        }
    }
}
