package dev.kaptan.gateway.http;

import jakarta.servlet.http.HttpServletRequest;

/**
 * A request's place among those that are served at a time. Giving it back twice does nothing more.
 */
@FunctionalInterface
public interface FlowControlSeat {

    void giveBack();

    /** Keeps the seat with its request. */
    static void keep(HttpServletRequest request, FlowControlSeat seat) {
        request.setAttribute(FlowControlSeat.class.getName(), seat);
    }

    /** A watch that has begun costs little: it counts no longer. */
    static void giveBack(HttpServletRequest request) {
        if (request.getAttribute(FlowControlSeat.class.getName()) instanceof FlowControlSeat seat) {
            seat.giveBack();
        }
    }
}
