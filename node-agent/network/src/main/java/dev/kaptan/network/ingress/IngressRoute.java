package dev.kaptan.network.ingress;

import static java.util.Objects.requireNonNull;

import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.network.http.ServiceBackend;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;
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

    /**
     * Certificate authorities fetch these paths over HTTP and without credentials. ingress-nginx
     * exempts the rules for them, but not a broader rule that also matches.
     */
    static final String ACME_PATH = "/.well-known/acme-challenge";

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

    /**
     * Applies the options in the order of nginx's phases: preflights, redirects, and then the
     * restrictions on what reaches a Pod.
     */
    RoutingDecision decide(
            IncomingRequest request, Predicate<String> hasCertificate, IngressRouter router) {
        if (refused) {
            return REFUSED;
        }
        var cors = options.cors();
        return cors == null
                ? serve(request, hasCertificate, router)
                : cors.apply(request, () -> serve(request, hasCertificate, router));
    }

    private RoutingDecision serve(
            IncomingRequest request, Predicate<String> hasCertificate, IngressRouter router) {
        var original = NginxVariables.of(request, this);
        var location = options.redirects().location();
        if (location != null) {
            return Redirects.to(options.redirects().status(), location.expand(original));
        }
        var rewrite = rewrite();
        if (rewrite != null && rewrite.isRedirect()) {
            return Redirects.to(HttpResponseStatus.FOUND.code(), rewrite.apply(original));
        }
        var redirect = isForAcme() ? null : options.httpsRedirect().apply(request, hasCertificate);
        if (redirect != null) {
            return redirect;
        }
        var variables = rewritten(original);
        return guard(variables, router, () -> split(variables, router));
    }

    private boolean isForAcme() {
        return source.startsWith(ACME_PATH);
    }

    /** Checks the client's address, the rate limits and the credentials, in this order. */
    private RoutingDecision guard(
            NginxVariables variables, IngressRouter router, Supplier<RoutingDecision> granted) {
        var request = variables.request();
        if (!options.sources().allows(request.client())) {
            return FORBIDDEN;
        }
        var limits = options.limits();
        Supplier<RoutingDecision> checking = () -> authenticate(variables, router, granted);
        return limits == null
                ? checking.get()
                : limits.guard(request, router.state().counters(), checking);
    }

    private RoutingDecision authenticate(
            NginxVariables variables, IngressRouter router, Supplier<RoutingDecision> granted) {
        var external = options.externalAuth();
        if (isForAcme()) {
            // The Pod may trust the headers of auth-url, so a client must not supply them.
            return external == null
                    ? granted.get()
                    : new RoutingDecision.Filtered(
                            granted.get(),
                            external.copied().removals(variables.request()),
                            _ -> {},
                            () -> {});
        }
        var basic = options.auth();
        Supplier<RoutingDecision> asking =
                external == null ? granted : () -> external.guard(variables, router, granted);
        return basic == null ? asking.get() : basic.guard(variables.request(), asking);
    }

    /** A canary's request has this route's options, and must pass the canary's restrictions too. */
    private RoutingDecision split(NginxVariables variables, IngressRouter router) {
        var other = canary;
        if (other == null || !goesTo(other, variables.request(), router.state())) {
            return forward(variables, this);
        }
        return other.refused
                ? REFUSED
                : other.guard(variables, router, () -> forward(variables, other));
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
        var rewrite = rewrite();
        if (refused
                || options.authenticates()
                || !options.sources().allows(request.client())
                || options.redirects().location() != null
                || (rewrite != null && rewrite.isRedirect())) {
            return null;
        }
        var variables = rewritten(NginxVariables.of(request, this));
        return new RoutingDecision.Forward(
                backend, variables.target(), headers(variables), _ -> {}, options.forwarding());
    }

    private @Nullable RewriteTarget rewrite() {
        return path instanceof IngressPath.Regex ? options.rewriteOf(source) : null;
    }

    private NginxVariables rewritten(NginxVariables variables) {
        var rewrite = rewrite();
        return rewrite == null ? variables : variables.rewrittenTo(rewrite.apply(variables));
    }

    private Consumer<HttpHeaders> headers(NginxVariables variables) {
        var prefix = options.forwardedPrefix();
        var own = options.requestHeaders().changes(variables);
        if (prefix.headers().isEmpty()) {
            return own;
        }
        return (rewrite() == null
                        ? prefix.removals(variables.request())
                        : prefix.changes(variables))
                .andThen(own);
    }

    private RoutingDecision forward(NginxVariables variables, IngressRoute chosen) {
        var request = variables.request();
        var forward =
                new RoutingDecision.Forward(
                        chosen.backend,
                        rewrite() == null ? null : variables.target(),
                        headers(variables),
                        _ -> {},
                        options.forwarding());
        if (!chosen.options.requestHeaders().equals(options.requestHeaders())) {
            forward =
                    forward.withRequestHeaders(chosen.options.requestHeaders().changes(variables));
        }
        var affinity = options.affinity();
        return affinity == null
                ? forward
                : affinity.apply(
                        request, path instanceof IngressPath.Regex ? "/" : source, forward);
    }
}
