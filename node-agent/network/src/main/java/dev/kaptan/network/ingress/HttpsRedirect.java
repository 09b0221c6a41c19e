package dev.kaptan.network.ingress;

import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.RoutingDecision;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpScheme;

import org.jspecify.annotations.Nullable;

import java.util.function.Predicate;

/**
 * Sends plain HTTP requests to HTTPS.
 *
 * @param withTls whether to redirect for hosts that are listed under {@code spec.tls}
 * @param always whether to redirect for all hosts
 */
record HttpsRedirect(boolean withTls, boolean always, boolean keepsTrailingSlash) {

    static HttpsRedirect of(NginxAnnotations annotations, boolean byDefault) {
        return new HttpsRedirect(
                annotations.flag("ssl-redirect", byDefault),
                annotations.flag("force-ssl-redirect", false),
                annotations.flag("preserve-trailing-slash", false));
    }

    /** Returns the redirect, or null if the request needs none. */
    @Nullable RoutingDecision apply(IncomingRequest request, Predicate<String> hasCertificate) {
        if (request.secure() || !(always || (withTls && hasCertificate.test(request.host())))) {
            return null;
        }
        var kept = keepsTrailingSlash ? request.target() : Redirects.withoutTrailingSlash(request);
        int port = request.reachablePort(HttpScheme.HTTP.port(), HttpScheme.HTTPS.port());
        return new RoutingDecision.Redirect(
                HttpResponseStatus.PERMANENT_REDIRECT.code(),
                "https://"
                        + request.host()
                        + (port == HttpScheme.HTTPS.port() ? "" : ":" + port)
                        + kept,
                headers -> {});
    }
}
