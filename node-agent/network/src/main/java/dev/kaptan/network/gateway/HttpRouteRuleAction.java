package dev.kaptan.network.gateway;

import dev.kaptan.client.gateway.ResolvedBackend;
import dev.kaptan.client.gateway.ResolvedRouteRule;
import dev.kaptan.client.meta.GoDuration;
import dev.kaptan.network.http.PathRule;
import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.network.http.ServiceBackend;
import static java.util.Objects.requireNonNullElse;


import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRequestRedirectFilter;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteFilter;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPURLRewriteFilter;

import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;

/** What a rule does with the requests that it gets. */
final class HttpRouteRuleAction {

    private final ResolvedRouteRule plan;
    private final int port;
    private final IntUnaryOperator random;
    private final HeaderModifier request;
    private final HeaderModifier answer;
    private final @Nullable HTTPRequestRedirectFilter redirect;
    private final @Nullable HTTPURLRewriteFilter rewrite;
    private final @Nullable Duration whole;
    private final @Nullable Duration attempt;

    /**
     * @param port of the listener
     * @param random chooses a number below another
     */
    HttpRouteRuleAction(ResolvedRouteRule plan, int port, IntUnaryOperator random) {
        this.plan = plan;
        this.port = port;
        this.random = random;
        var filters = plan.rule().getFilters();
        this.request = HeaderModifier.of(filters, HTTPRouteFilter::getRequestHeaderModifier);
        this.answer = HeaderModifier.of(filters, HTTPRouteFilter::getResponseHeaderModifier);
        this.redirect = first(filters, HTTPRouteFilter::getRequestRedirect);
        this.rewrite = first(filters, HTTPRouteFilter::getUrlRewrite);
        var timeouts = plan.problem() == null ? plan.rule().getTimeouts() : null;
        this.whole = timeouts == null ? null : limit(timeouts.getRequest());
        this.attempt = timeouts == null ? null : limit(timeouts.getBackendRequest());
    }

    private static <T> @Nullable T first(
            List<HTTPRouteFilter> filters, Function<HTTPRouteFilter, @Nullable T> kind) {
        return filters.stream().map(kind).filter(Objects::nonNull).findFirst().orElse(null);
    }

    /** Zero stands for no limit. */
    private static @Nullable Duration limit(@Nullable String text) {
        var duration = text == null ? Duration.ZERO : GoDuration.parse(text);
        return duration.isZero() ? null : duration;
    }

    /**
     * @param matched by which the rule got the request
     */
    RoutingDecision apply(Request asked, PathRule matched) {
        var problem = plan.problem();
        if (problem != null) {
            return refusal("the rule for this request is not served: " + problem.message());
        }
        if (redirect != null) {
            return new RoutingDecision.Redirect(
                    requireNonNullElse(redirect.getStatusCode(), HttpStatus.FOUND_302),
                    UrlRewriter.of(asked, redirect, matched, port),
                    answer);
        }
        var backend = choose();
        if (backend == null) {
            return refusal("the rule for this request has no backend");
        }
        var missing = backend.problem();
        return missing == null ? forward(asked, matched, backend) : refusal(missing.message());
    }

    private static RoutingDecision refusal(String message) {
        return new RoutingDecision.Reject(HttpStatus.INTERNAL_SERVER_ERROR_500, message);
    }

    /** Each in proportion to its weight, those with a problem among them. */
    private @Nullable ResolvedBackend choose() {
        int sum = plan.backends().stream().mapToInt(ResolvedBackend::weight).sum();
        int left = sum == 0 ? 0 : random.applyAsInt(sum);
        for (var backend : plan.backends()) {
            left -= backend.weight();
            if (left < 0) {
                return backend;
            }
        }
        return null;
    }

    private RoutingDecision forward(Request asked, PathRule matched, ResolvedBackend backend) {
        var filters = backend.reference().getFilters();
        var ofRequest = HeaderModifier.of(filters, HTTPRouteFilter::getRequestHeaderModifier);
        var ofAnswer = HeaderModifier.of(filters, HTTPRouteFilter::getResponseHeaderModifier);
        var host = rewrite == null ? null : rewrite.getHostname();
        return new RoutingDecision.Forward(
                new ServiceBackend(backend.service(), null, backend.port()),
                rewrite == null || rewrite.getPath() == null
                        ? null
                        : UrlRewriter.path(asked.getHttpURI(), rewrite.getPath(), matched),
                headers -> {
                    if (host != null) {
                        headers.put(HttpHeader.HOST, host);
                    }
                    request.accept(headers);
                    ofRequest.accept(headers);
                },
                headers -> {
                    answer.accept(headers);
                    ofAnswer.accept(headers);
                },
                whole,
                attempt);
    }
}
