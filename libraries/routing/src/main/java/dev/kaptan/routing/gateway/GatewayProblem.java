package dev.kaptan.routing.gateway;

/**
 * The reason why part of a Gateway or route is rejected or cannot be resolved.
 *
 * @param reason the API's condition reason, such as {@code RefNotPermitted}
 * @param message the explanation for the user
 */
public record GatewayProblem(String reason, String message) {

    static final String UNSUPPORTED = "UnsupportedValue";

    static GatewayProblem unsupported(String what) {
        return new GatewayProblem(UNSUPPORTED, what + " is not supported");
    }
}
