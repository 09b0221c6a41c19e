package dev.kaptan.network.ingress;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.netty.handler.codec.http.HttpResponseStatus;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Supplier;

/**
 * The limits of an Ingress for each client address. Zero stands for no limit.
 *
 * @param ingress identifies the counters, which all paths of the Ingress share
 * @param burstMultiplier how many times a rate's number of requests may come early
 * @param connections the limit on requests in progress
 * @param exempt the clients without limits
 */
record RateLimits(
        ObjectKey ingress,
        int perSecond,
        int perMinute,
        int burstMultiplier,
        int connections,
        SourceRanges exempt) {
    private static final int DEFAULT_BURST_MULTIPLIER = 5;

    /** The status is ingress-nginx's default. */
    private static final RoutingDecision LIMITED =
            new RoutingDecision.Reject(
                    HttpResponseStatus.SERVICE_UNAVAILABLE.code(),
                    "the client exceeds a rate limit");

    /** Returns null if the Ingress has no limit. */
    static @Nullable RateLimits of(Ingress ingress, NginxAnnotations annotations) {
        var older =
                annotations.setting("limit-whitelist", SourceRanges::parse, List.<IpPrefix>of());
        var limits =
                new RateLimits(
                        ObjectKey.of(ingress),
                        limit(annotations, "limit-rps"),
                        limit(annotations, "limit-rpm"),
                        annotations.setting(
                                "limit-burst-multiplier",
                                NginxAnnotations::parseCount,
                                DEFAULT_BURST_MULTIPLIER),
                        limit(annotations, "limit-connections"),
                        new SourceRanges(
                                annotations.setting("limit-allowlist", SourceRanges::parse, older),
                                List.of()));
        return limits.perSecond == 0 && limits.perMinute == 0 && limits.connections == 0
                ? null
                : limits;
    }

    private static int limit(NginxAnnotations annotations, String name) {
        return requireNonNullElse(
                annotations.essentialUnlessEmpty(name, NginxAnnotations::parseCount), 0);
    }

    RoutingDecision guard(
            IncomingRequest request, ClientCounters counters, Supplier<RoutingDecision> granted) {
        var client = request.client();
        if (exempt.allows(client)) {
            return granted.get();
        }
        if (!counters.begin(this, client)) {
            return LIMITED;
        }
        try {
            return new RoutingDecision.Filtered(
                    granted.get(), _ -> {}, _ -> {}, () -> counters.end(this, client));
        } catch (RuntimeException e) {
            counters.end(this, client);
            throw e;
        }
    }
}
