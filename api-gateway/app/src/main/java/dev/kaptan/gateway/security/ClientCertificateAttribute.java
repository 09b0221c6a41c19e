package dev.kaptan.gateway.security;

import jakarta.servlet.http.HttpServletRequest;

import org.jspecify.annotations.Nullable;

import java.time.Instant;

/** Marks requests whose user authenticated with their own client certificate. */
public final class ClientCertificateAttribute {

    private static final String EXPIRY = ClientCertificateAttribute.class.getName();

    private ClientCertificateAttribute() {}

    /** Returns the certificate's expiry, or null if the user was identified in another way. */
    public static @Nullable Instant expiry(HttpServletRequest request) {
        return (Instant) request.getAttribute(EXPIRY);
    }

    static void set(HttpServletRequest request, Instant until) {
        request.setAttribute(EXPIRY, until);
    }

    /** Removes the mark when the request impersonates another user. */
    static void clear(HttpServletRequest request) {
        request.removeAttribute(EXPIRY);
    }
}
