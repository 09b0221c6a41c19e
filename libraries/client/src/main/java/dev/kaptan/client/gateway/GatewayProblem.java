package dev.kaptan.client.gateway;

/**
 * Why a part of a Gateway or of a route is not served.
 *
 * @param reason as the API names it in conditions, such as {@code RefNotPermitted}
 * @param message for the user
 */
public record GatewayProblem(String reason, String message) {

    static final String UNSUPPORTED = "UnsupportedValue";

    static GatewayProblem unsupported(String what) {
        return new GatewayProblem(UNSUPPORTED, what + " is not supported");
    }
}
