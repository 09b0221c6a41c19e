package dev.kaptan.network.gateway;

import dev.kaptan.network.http.PathRule;
import static java.util.Objects.requireNonNullElse;


import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPHeaderMatch;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPQueryParamMatch;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteMatch;

import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The conditions of a match, all of which a request must meet.
 *
 * @param method null for every method
 * @param headers values by names in lower case; several values of a request are joined by commas
 * @param parameters of the query, of which the first of a name counts
 */
record RequestMatch(
        PathRule path,
        @Nullable String method,
        Map<String, String> headers,
        Map<String, String> parameters) {

    /** Whose rule gets a request that several match, as the specification has it. */
    static final Comparator<RequestMatch> ORDER =
            Comparator.<RequestMatch, Boolean>comparing(each -> !each.path.exact())
                    .thenComparing(each -> -each.path.path().length())
                    .thenComparing(each -> each.method == null)
                    .thenComparing(each -> -each.headers.size())
                    .thenComparing(each -> -each.parameters.size());

    private static final Set<String> PATHS = Set.of("Exact", "PathPrefix");

    /** Null if it has a condition that is not supported, and so can match nothing. */
    static @Nullable RequestMatch of(HTTPRouteMatch match) {
        var path = match.getPath();
        var type = path == null ? "PathPrefix" : requireNonNullElse(path.getType(), "PathPrefix");
        boolean understood =
                PATHS.contains(type)
                        && match.getHeaders().stream().allMatch(each -> isExact(each.getType()))
                        && match.getQueryParams().stream()
                                .allMatch(each -> isExact(each.getType()));
        return understood
                ? new RequestMatch(
                        new PathRule(
                                path == null ? "/" : requireNonNullElse(path.getValue(), "/"),
                                type.equals("Exact")),
                        match.getMethod(),
                        headers(match.getHeaders()),
                        parameters(match.getQueryParams()))
                : null;
    }

    private static boolean isExact(@Nullable String type) {
        return type == null || type.equals("Exact");
    }

    /** Of equivalent names the first counts. */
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

    boolean matches(Request request) {
        return path.matches(request.getHttpURI().getPath())
                && (method == null || method.equals(request.getMethod()))
                && headers.entrySet().stream()
                        .allMatch(each ->
                                each.getValue()
                                        .equals(
                                                String.join(
                                                        ",",
                                                        request.getHeaders()
                                                                .getValuesList(each.getKey()))))
                && (parameters.isEmpty() || matchesQuery(request));
    }

    private boolean matchesQuery(Request request) {
        var query = Request.extractQueryParameters(request);
        return parameters.entrySet().stream()
                .allMatch(each -> each.getValue().equals(query.getValue(each.getKey())));
    }
}
