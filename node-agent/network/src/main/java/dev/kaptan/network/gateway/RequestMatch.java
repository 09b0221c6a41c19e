package dev.kaptan.network.gateway;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.PathRule;
import dev.kaptan.routing.gateway.GatewayRoute;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPHeaderMatch;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPQueryParamMatch;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteMatch;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The conditions of a route's match, all of which must hold.
 *
 * @param suffix how the path must end, which selects a gRPC method of any service
 * @param method the method, or null for any
 * @param headers the values by lowercase name; repeated request headers are joined with commas
 * @param parameters the query parameters; only the first value of a name is compared
 */
record RequestMatch(
        PathRule path,
        String suffix,
        @Nullable String method,
        Map<String, String> headers,
        Map<String, String> parameters) {

    /** Orders matches by the precedence that the Gateway API specifies. */
    static final Comparator<RequestMatch> ORDER =
            Comparator.<RequestMatch, Boolean>comparing(each -> !each.path.exact())
                    .thenComparing(each -> -each.path.path().length())
                    .thenComparing(each -> -each.suffix.length())
                    .thenComparing(each -> each.method == null)
                    .thenComparing(each -> -each.headers.size())
                    .thenComparing(each -> -each.parameters.size());

    private static final Set<String> PATHS =
            Set.of("Exact", "PathPrefix", GatewayRoute.METHOD_OF_ANY_SERVICE);

    /** Converts an HTTPRoute match. Returns null if it has an unsupported condition. */
    static @Nullable RequestMatch of(HTTPRouteMatch match) {
        var path = match.getPath();
        var type = path == null ? "PathPrefix" : requireNonNullElse(path.getType(), "PathPrefix");
        boolean understood =
                PATHS.contains(type)
                        && match.getHeaders().stream().allMatch(each -> isExact(each.getType()))
                        && match.getQueryParams().stream()
                                .allMatch(each -> isExact(each.getType()));
        var value = path == null ? "/" : requireNonNullElse(path.getValue(), "/");
        boolean bySuffix = type.equals(GatewayRoute.METHOD_OF_ANY_SERVICE);
        return understood
                ? new RequestMatch(
                        new PathRule(bySuffix ? "/" : value, type.equals("Exact")),
                        bySuffix ? value : "",
                        match.getMethod(),
                        headers(match.getHeaders()),
                        parameters(match.getQueryParams()))
                : null;
    }

    private static boolean isExact(@Nullable String type) {
        return type == null || type.equals("Exact");
    }

    /** Returns the header values by lowercase name. The first entry of a repeated name wins. */
    private static Map<String, String> headers(List<HTTPHeaderMatch> matches) {
        var headers = new LinkedHashMap<String, String>();
        matches.forEach(each ->
                headers.putIfAbsent(each.getName().toLowerCase(Locale.ROOT), each.getValue()));
        return headers;
    }

    private static Map<String, String> parameters(List<HTTPQueryParamMatch> matches) {
        var parameters = new LinkedHashMap<String, String>();
        matches.forEach(each -> parameters.putIfAbsent(each.getName(), each.getValue()));
        return parameters;
    }

    boolean matches(IncomingRequest request) {
        return path.matches(request.path())
                && request.path().endsWith(suffix)
                && (method == null || method.equals(request.method()))
                && headers.entrySet().stream()
                        .allMatch(each ->
                                each.getValue()
                                        .equals(
                                                String.join(
                                                        ",",
                                                        request.headers().getAll(each.getKey()))))
                && (parameters.isEmpty() || matchesQuery(request));
    }

    private boolean matchesQuery(IncomingRequest request) {
        return parameters.entrySet().stream()
                .allMatch(each -> each.getValue().equals(request.parameter(each.getKey())));
    }
}
