package dev.kaptan.gateway.http;

import jakarta.servlet.http.HttpServletRequest;

/**
 * A request's place among those that are served at a time. Giving it back twice does nothing more.
 */
@FunctionalInterface
public interface Seat {

    void giveBack();

    /** Keeps the seat with its request. */
    static void keep(HttpServletRequest request, Seat seat) {
        request.setAttribute(Seat.class.getName(), seat);
    }

    /** A watch that has begun costs little: it counts no longer. */
    static void giveBack(HttpServletRequest request) {
        if (request.getAttribute(Seat.class.getName()) instanceof Seat seat) {
            seat.giveBack();
        }
    }
}
