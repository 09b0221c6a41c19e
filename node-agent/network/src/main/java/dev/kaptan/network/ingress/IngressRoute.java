package dev.kaptan.network.ingress;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.network.http.ServiceBackend;

import io.netty.handler.codec.http.HttpResponseStatus;

import org.jspecify.annotations.Nullable;

import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A path of an Ingress, or its default backend, with the options that apply to it.
 *
 * @param source the path as the Ingress has it
 * @param refused whether all requests get an error
 * @param canary the same path in a canary Ingress, or null
 */
record IngressRoute(
        String source,
        IngressPath path,
        ServiceBackend backend,
        IngressOptions options,
        boolean refused,
        @Nullable IngressRoute canary) {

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

    /** Applies the options. As in nginx, redirects and preflights need no credentials. */
    RoutingDecision decide(
            IncomingRequest request, Predicate<String> hasCertificate, IngressRouter router) {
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
        var cors = options.cors();
        return cors == null
                ? serve(request, router)
                : cors.apply(request, () -> serve(request, router));
    }

    private RoutingDecision serve(IncomingRequest request, IngressRouter router) {
        var location = options.redirects().location();
        return location == null
                ? guard(request, router, () -> split(request, router))
                : Redirects.to(options.redirects().status(), location.expand(request));
    }

    /** Checks the rate limits, the password and {@code auth-url}, in this order. */
    private RoutingDecision guard(
            IncomingRequest request, IngressRouter router, Supplier<RoutingDecision> granted) {
        var external = options.externalAuth();
        var basic = options.auth();
        var limits = options.limits();
        Supplier<RoutingDecision> asking =
                external == null ? granted : () -> external.guard(request, router, granted);
        Supplier<RoutingDecision> checking =
                basic == null ? asking : () -> basic.guard(request, asking);
        return limits == null
                ? checking.get()
                : limits.guard(request, router.state().counters(), checking);
    }

    /** A canary's request has this route's options, and must pass the canary's restrictions too. */
    private RoutingDecision split(IncomingRequest request, IngressRouter router) {
        var other = canary;
        if (other == null || !goesTo(other, request, router.state())) {
            return forward(request, this);
        }
        if (other.refused) {
            return REFUSED;
        }
        return other.options.sources().allows(request.client())
                ? other.guard(request, router, () -> forward(request, other))
                : FORBIDDEN;
    }

    private boolean goesTo(IngressRoute other, IncomingRequest request, TrafficState state) {
        var affinity = options.affinity();
        var sticky = affinity != null && affinity.coversCanary() ? affinity : null;
        if (!state.hasEndpoint().test(other.backend)
                || (sticky != null && sticky.endpointOf(request, backend) != null)) {
            return false;
        }
        return (sticky != null && sticky.endpointOf(request, other.backend) != null)
                || requireNonNull(other.options.canary()).selects(request, state.random());
    }

    /**
     * Returns where the subrequest for an {@code auth-url} goes, or null if it may not pass. A
     * route that authenticates may be the very one that asks.
     */
    RoutingDecision.@Nullable Forward forwardSubrequest(IncomingRequest request) {
        var rewrite = options.rewriteOf(source);
        if (refused
                || options.authenticates()
                || !options.sources().allows(request.client())
                || options.redirects().location() != null
                || (rewrite != null && rewrite.isRedirect())) {
            return null;
        }
        return new RoutingDecision.Forward(
                backend,
                requireNonNullElse(rewritten(request), request.target()),
                headers -> options.requestHeaders().apply(request, headers),
                _ -> {},
                options.forwarding());
    }

    private @Nullable String rewritten(IncomingRequest request) {
        var rewrite = options.rewriteOf(source);
        return rewrite != null && path instanceof IngressPath.Regex regex
                ? rewrite.apply(request, regex.groups(request.path()))
                : null;
    }

    private RoutingDecision forward(IncomingRequest request, IngressRoute chosen) {
        var target = rewritten(request);
        if (target != null && requireNonNull(options.rewrite()).isRedirect()) {
            return Redirects.to(HttpResponseStatus.FOUND.code(), target);
        }
        var forward =
                new RoutingDecision.Forward(
                        chosen.backend,
                        target,
                        headers -> options.requestHeaders().apply(request, headers),
                        _ -> {},
                        options.forwarding());
        if (!chosen.options.requestHeaders().equals(options.requestHeaders())) {
            forward =
                    forward.withRequestHeaders(
                            headers -> chosen.options.requestHeaders().apply(request, headers));
        }
        var affinity = options.affinity();
        return affinity == null
                ? forward
                : affinity.apply(
                        request, path instanceof IngressPath.Regex ? "/" : source, forward);
    }
}
