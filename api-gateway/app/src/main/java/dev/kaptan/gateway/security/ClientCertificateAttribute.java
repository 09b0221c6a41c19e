package dev.kaptan.gateway.security;

import jakarta.servlet.http.HttpServletRequest;

import org.jspecify.annotations.Nullable;

import java.time.Instant;

/** Tells requests of users who came with a client certificate of their own from all others. */
public final class ClientCertificateAttribute {

    private static final String UNTIL = ClientCertificateAttribute.class.getName();

    private ClientCertificateAttribute() {}

    /** When the certificate expires; null if something else says who the user is. */
    public static @Nullable Instant until(HttpServletRequest request) {
        return (Instant) request.getAttribute(UNTIL);
    }

    static void set(HttpServletRequest request, Instant until) {
        request.setAttribute(UNTIL, until);
    }

    /** The request goes on in another user's name. */
    static void forget(HttpServletRequest request) {
        request.removeAttribute(UNTIL);
    }
}
