package dev.kaptan.routing.gateway;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.helpers.time.GoDuration;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPHeaderFilter;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPPathModifier;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteFilter;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteMatch;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteRule;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Detects unsupported features in a route's rule. */
final class RouteRuleValidator {

    private static final String PREFIX = "PathPrefix";

    /** The characters allowed in a URL path (RFC 3986). */
    private static final Pattern PATH = Pattern.compile("[-A-Za-z0-9/._~!$&'()*+,;=:@%]*");

    /** Message framing headers, which only the sender can set correctly (RFC 9112, section 6). */
    private static final Set<String> FRAMING = Set.of("content-length", "transfer-encoding");

    private RouteRuleValidator() {}

    static @Nullable GatewayProblem problem(HTTPRouteRule rule) {
        return Stream.of(
                        rule.getMatches().stream().map(RouteRuleValidator::checkMatch),
                        Stream.of(checkFilters(rule.getFilters())),
                        rule.getFilters().stream().map(each -> checkPathModifier(each, rule)),
                        rule.getBackendRefs().stream()
                                .map(each -> checkBackendFilters(each.getFilters())),
                        Stream.of(checkTimeouts(rule)))
                .flatMap(problems -> problems)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private static @Nullable GatewayProblem checkMatch(HTTPRouteMatch match) {
        var path = match.getPath();
        if (path != null) {
            var type = requireNonNullElse(path.getType(), PREFIX);
            if (!Set.of("Exact", PREFIX, GatewayRoute.METHOD_OF_ANY_SERVICE).contains(type)) {
                return GatewayProblem.unsupported("path type " + type);
            }
            if (!requireNonNullElse(path.getValue(), "/").startsWith("/")) {
                return GatewayProblem.unsupported("a path that does not begin with /");
            }
        }
        return Stream.concat(
                        match.getHeaders().stream().map(each -> each.getType()),
                        match.getQueryParams().stream().map(each -> each.getType()))
                .filter(type -> type != null && !type.equals("Exact"))
                .findFirst()
                .map(type -> GatewayProblem.unsupported("match type " + type))
                .orElse(null);
    }

    private static @Nullable GatewayProblem checkFilters(List<HTTPRouteFilter> filters) {
        var types = new HashSet<String>();
        for (var filter : filters) {
            var type = filter.getType();
            var settings =
                    switch (type) {
                        case "RequestHeaderModifier" -> filter.getRequestHeaderModifier();
                        case "ResponseHeaderModifier" -> filter.getResponseHeaderModifier();
                        case "RequestRedirect" -> filter.getRequestRedirect();
                        case "URLRewrite" -> filter.getUrlRewrite();
                        case "RequestMirror" -> filter.getRequestMirror();
                        case "CORS" -> filter.getCors();
                        default -> null;
                    };
            if (settings == null) {
                return GatewayProblem.unsupported(
                        "filter " + type + " without settings of that name");
            }
            if (countSettings(filter) > 1) {
                return GatewayProblem.unsupported(
                        "filter " + type + " with settings of another name");
            }
            var bad = settings instanceof HTTPHeaderFilter headers ? checkHeaders(headers) : null;
            if (bad != null) {
                return bad;
            }
            if (!types.add(type) && !type.equals("RequestMirror")) {
                return new GatewayProblem("IncompatibleFilters", "filter " + type + " is repeated");
            }
        }
        return types.contains("RequestRedirect") && types.contains("URLRewrite")
                ? new GatewayProblem(
                        "IncompatibleFilters", "RequestRedirect and URLRewrite exclude each other")
                : null;
    }

    /** Counts the filter's type-specific fields that are set; only one is allowed. */
    private static long countSettings(HTTPRouteFilter filter) {
        return Stream.<Object>of(
                        filter.getRequestHeaderModifier(),
                        filter.getResponseHeaderModifier(),
                        filter.getRequestRedirect(),
                        filter.getUrlRewrite(),
                        filter.getRequestMirror(),
                        filter.getCors())
                .filter(Objects::nonNull)
                .count();
    }

    /** Rejects values that would allow header injection or request smuggling. */
    private static @Nullable GatewayProblem checkHeaders(HTTPHeaderFilter filter) {
        var written = Stream.concat(filter.getSet().stream(), filter.getAdd().stream()).toList();
        if (written.stream()
                .anyMatch(each -> each.getValue().chars().anyMatch(Character::isISOControl))) {
            return GatewayProblem.unsupported("a header value with control characters");
        }
        return written.stream()
                .map(each -> each.getName().toLowerCase(Locale.ROOT))
                .filter(FRAMING::contains)
                .findFirst()
                .map(name -> GatewayProblem.unsupported("a value for header " + name))
                .orElse(null);
    }

    private static @Nullable GatewayProblem checkBackendFilters(List<HTTPRouteFilter> filters) {
        return filters.stream()
                .map(HTTPRouteFilter::getType)
                .filter(type -> !type.endsWith("HeaderModifier"))
                .findFirst()
                .map(type -> GatewayProblem.unsupported("filter " + type + " of a backend"))
                .orElseGet(() -> checkFilters(filters));
    }

    /**
     * Checks a filter's path modifier. ReplacePrefixMatch is allowed only with PathPrefix matches.
     */
    private static @Nullable GatewayProblem checkPathModifier(
            HTTPRouteFilter filter, HTTPRouteRule rule) {
        var path = path(filter);
        if (path == null) {
            return null;
        }
        boolean prefix = "ReplacePrefixMatch".equals(path.getType());
        var value = prefix ? path.getReplacePrefixMatch() : path.getReplaceFullPath();
        if (value == null || !PATH.matcher(value).matches()) {
            return GatewayProblem.unsupported(
                    "path type %s with the value %s".formatted(path.getType(), value));
        }
        return prefix && !rule.getMatches().stream().allMatch(RouteRuleValidator::isPrefix)
                ? GatewayProblem.unsupported(
                        "ReplacePrefixMatch with a match other than PathPrefix")
                : null;
    }

    private static @Nullable HTTPPathModifier path(HTTPRouteFilter filter) {
        if (filter.getUrlRewrite() != null) {
            return filter.getUrlRewrite().getPath();
        }
        var redirect = filter.getRequestRedirect();
        return redirect == null ? null : redirect.getPath();
    }

    private static boolean isPrefix(HTTPRouteMatch match) {
        return match.getPath() == null
                || requireNonNullElse(match.getPath().getType(), PREFIX).equals(PREFIX);
    }

    private static @Nullable GatewayProblem checkTimeouts(HTTPRouteRule rule) {
        var timeouts = rule.getTimeouts();
        try {
            if (timeouts != null) {
                Stream.of(timeouts.getRequest(), timeouts.getBackendRequest())
                        .filter(Objects::nonNull)
                        .forEach(GoDuration::parseNonNegative);
            }
            return null;
        } catch (IllegalArgumentException e) {
            return new GatewayProblem(GatewayProblem.UNSUPPORTED, String.valueOf(e.getMessage()));
        }
    }
}
