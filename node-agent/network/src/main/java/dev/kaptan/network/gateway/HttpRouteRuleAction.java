package dev.kaptan.network.gateway;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.network.http.BackendProtocol;
import dev.kaptan.network.http.BackendTls;
import dev.kaptan.network.http.CorsPolicy;
import dev.kaptan.network.http.ForwardOptions;
import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.PathRule;
import dev.kaptan.network.http.ProxyTimeouts;
import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.network.http.ServiceBackend;
import dev.kaptan.routing.gateway.BackendTlsPolicies;
import dev.kaptan.routing.gateway.GatewayProblem;
import dev.kaptan.routing.gateway.ResolvedBackend;
import dev.kaptan.routing.gateway.ResolvedBackendTlsPolicy;
import dev.kaptan.routing.gateway.ResolvedRouteRule;
import dev.kaptan.routing.gateway.RouteKind;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPCORSFilter;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRequestRedirectFilter;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteFilter;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPURLRewriteFilter;
import io.netty.handler.codec.http.HttpHeaderNames;

import org.eclipse.jetty.http.HttpStatus;
import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;

/**
 * Applies an HTTPRoute or GRPCRoute rule to a matched request: redirects, forwards or rejects it.
 */
final class HttpRouteRuleAction {

    private static final int DEFAULT_CORS_SECONDS = 5;

    private final RouteKind kind;
    private final ResolvedRouteRule plan;
    private final int port;
    private final IntUnaryOperator random;
    private final HeaderModifier requestHeaders;
    private final HeaderModifier responseHeaders;
    private final @Nullable HTTPRequestRedirectFilter redirect;
    private final @Nullable HTTPURLRewriteFilter rewrite;
    private final @Nullable CorsPolicy cors;
    private final ForwardOptions options;
    private final Map<ResolvedBackend, ResolvedBackendTlsPolicy> tlsPolicies =
            new IdentityHashMap<>();

    /**
     * Creates the action for a rule.
     *
     * @param port the listener's port
     * @param random returns a random number below its argument
     */
    HttpRouteRuleAction(
            RouteKind kind,
            ResolvedRouteRule plan,
            int port,
            BackendTlsPolicies policies,
            IntUnaryOperator random) {
        this.kind = kind;
        this.plan = plan;
        this.port = port;
        this.random = random;
        var filters = plan.rule().getFilters();
        this.requestHeaders = HeaderModifier.of(filters, HTTPRouteFilter::getRequestHeaderModifier);
        this.responseHeaders =
                HeaderModifier.of(filters, HTTPRouteFilter::getResponseHeaderModifier);
        this.redirect = first(filters, HTTPRouteFilter::getRequestRedirect);
        this.rewrite = first(filters, HTTPRouteFilter::getUrlRewrite);
        this.cors = corsPolicy(first(filters, HTTPRouteFilter::getCors));
        var timeouts = plan.problem() == null ? plan.rule().getTimeouts() : null;
        this.options =
                timeouts == null
                        ? ForwardOptions.DEFAULTS
                        : ForwardOptions.DEFAULTS.withTimeouts(
                                ProxyTimeouts.DEFAULTS.withDeadlines(
                                        parseTimeout(timeouts.getRequest()),
                                        parseTimeout(timeouts.getBackendRequest())));
        for (var backend : plan.allBackends().toList()) {
            var policy = backend.problem() == null ? policies.policyFor(backend) : null;
            if (policy != null) {
                tlsPolicies.put(backend, policy);
            }
        }
    }

    private static <T> @Nullable T first(
            List<HTTPRouteFilter> filters, Function<HTTPRouteFilter, @Nullable T> kind) {
        return filters.stream().map(kind).filter(Objects::nonNull).findFirst().orElse(null);
    }

    private static @Nullable CorsPolicy corsPolicy(@Nullable HTTPCORSFilter filter) {
        return filter == null
                ? null
                : new CorsPolicy(
                        CorsPolicy.Dialect.GATEWAY_API,
                        filter.getAllowOrigins(),
                        String.join(", ", filter.getAllowMethods()),
                        String.join(", ", filter.getAllowHeaders()),
                        String.join(", ", filter.getExposeHeaders()),
                        Boolean.TRUE.equals(filter.getAllowCredentials()),
                        requireNonNullElse(filter.getMaxAge(), DEFAULT_CORS_SECONDS));
    }

    /** Parses a timeout. Returns null (no timeout) if the value is unset or zero. */
    private static @Nullable Duration parseTimeout(@Nullable String text) {
        var duration = text == null ? Duration.ZERO : GoDuration.parseNonNegative(text);
        return duration.isZero() ? null : duration;
    }

    RoutingDecision apply(IncomingRequest incoming, PathRule matched) {
        var problem = plan.problem();
        if (problem != null) {
            return serverError("the rule for this request is not served: " + problem.message());
        }
        return cors == null
                ? serve(incoming, matched)
                : cors.apply(incoming, () -> serve(incoming, matched));
    }

    private RoutingDecision serve(IncomingRequest incoming, PathRule matched) {
        if (redirect != null) {
            return new RoutingDecision.Redirect(
                    requireNonNullElse(redirect.getStatusCode(), HttpStatus.FOUND_302),
                    UrlRewriter.location(incoming, redirect, matched, port),
                    responseHeaders);
        }
        var backend = plan.chooseBackend(random);
        if (backend == null) {
            return serverError("the rule for this request has no backend");
        }
        var missing = problemOf(backend);
        if (missing != null) {
            return serverError(missing.message());
        }
        var forward = forward(incoming, matched, backend);
        return plan.mirrors().isEmpty() ? forward : forward.withMirrors(mirrors(incoming, matched));
    }

    private @Nullable GatewayProblem problemOf(ResolvedBackend backend) {
        var policy = tlsPolicies.get(backend);
        return policy == null ? backend.problem() : policy.problem();
    }

    /** Returns the usable mirrors that get this request. */
    private List<RoutingDecision.Forward> mirrors(IncomingRequest incoming, PathRule matched) {
        return plan.mirrors().stream()
                .filter(each ->
                        problemOf(each.backend()) == null
                                && random.applyAsInt(each.denominator()) < each.numerator())
                .map(each -> forward(incoming, matched, each.backend()))
                .toList();
    }

    /** gRPC requires the code UNAVAILABLE, which is how its clients read status 503. */
    private RoutingDecision serverError(String message) {
        return new RoutingDecision.Reject(
                kind == RouteKind.GRPC
                        ? HttpStatus.SERVICE_UNAVAILABLE_503
                        : HttpStatus.INTERNAL_SERVER_ERROR_500,
                message);
    }

    private ForwardOptions options(ResolvedBackend backend) {
        var policy = tlsPolicies.get(backend);
        var secured =
                policy == null
                        ? options
                        : options.withTls(
                                new BackendTls(
                                        policy.hostname(),
                                        policy.authorities(),
                                        policy.subjectAltNames()));
        if (kind != RouteKind.GRPC) {
            return secured;
        }
        var declared =
                BackendProtocol.ofAppProtocol(
                        requireNonNull(backend.servicePort()).getAppProtocol());
        return secured.withProtocol(declared.usesTls() ? BackendProtocol.H2 : BackendProtocol.H2C);
    }

    private RoutingDecision.Forward forward(
            IncomingRequest incoming, PathRule matched, ResolvedBackend backend) {
        var filters = backend.reference().getFilters();
        var ofRequest = HeaderModifier.of(filters, HTTPRouteFilter::getRequestHeaderModifier);
        var ofResponse = HeaderModifier.of(filters, HTTPRouteFilter::getResponseHeaderModifier);
        var host = rewrite == null ? null : rewrite.getHostname();
        return new RoutingDecision.Forward(
                new ServiceBackend(backend.service(), null, backend.port()),
                rewrite == null || rewrite.getPath() == null
                        ? null
                        : UrlRewriter.path(incoming, rewrite.getPath(), matched),
                headers -> {
                    if (host != null) {
                        headers.set(HttpHeaderNames.HOST, host);
                    }
                    requestHeaders.accept(headers);
                    ofRequest.accept(headers);
                },
                headers -> {
                    responseHeaders.accept(headers);
                    ofResponse.accept(headers);
                },
                options(backend));
    }
}
