package dev.kaptan.network.ingress;

import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.network.http.ServiceBackend;

import io.netty.handler.codec.http.HttpResponseStatus;

import org.jspecify.annotations.Nullable;

import java.util.function.Predicate;

/**
 * A path of an Ingress, or its default backend, with the options that apply to it.
 *
 * @param source the path as the Ingress has it
 * @param refused whether all requests get an error
 */
record IngressRoute(
        String source,
        IngressPath path,
        ServiceBackend backend,
        IngressOptions options,
        boolean refused) {

    private static final RoutingDecision REFUSED =
            new RoutingDecision.Reject(
                    HttpResponseStatus.SERVICE_UNAVAILABLE.code(),
                    "the Ingress cannot be served as written; see its Events");
    private static final RoutingDecision FORBIDDEN =
            new RoutingDecision.Reject(
                    HttpResponseStatus.FORBIDDEN.code(), "the client's address is not allowed");

    boolean restrictsAccess() {
        return refused || options.restrictsAccess();
    }

    /** Applies the options in the order of nginx's phases: redirect, addresses, password. */
    RoutingDecision decide(IncomingRequest request, Predicate<String> hasCertificate) {
        if (refused) {
            return REFUSED;
        }
        var redirect =
                source.startsWith(HttpsRedirect.ACME_PATH)
                        ? null
                        : options.httpsRedirect().apply(request, hasCertificate);
        if (redirect != null) {
            return redirect;
        }
        if (!options.sources().allows(request.client())) {
            return FORBIDDEN;
        }
        var auth = options.auth();
        return auth == null ? forward(request) : auth.guard(request, forward(request));
    }

    private RoutingDecision forward(IncomingRequest request) {
        var rewrite = options.rewriteOf(source);
        if (rewrite == null || !(path instanceof IngressPath.Regex regex)) {
            return forwardTo(request, null);
        }
        var target = rewrite.apply(request, regex.groups(request.path()));
        return rewrite.isRedirect()
                ? new RoutingDecision.Redirect(
                        HttpResponseStatus.FOUND.code(), target, headers -> {})
                : forwardTo(request, target);
    }

    private RoutingDecision forwardTo(IncomingRequest request, @Nullable String target) {
        return new RoutingDecision.Forward(
                backend,
                target,
                headers -> options.requestHeaders().apply(request, headers),
                _ -> {},
                options.forwarding());
    }
}
