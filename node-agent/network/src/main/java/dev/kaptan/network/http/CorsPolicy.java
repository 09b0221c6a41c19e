package dev.kaptan.network.http;

import static java.util.Objects.requireNonNullElse;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;

import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Cross-origin resource sharing (the Fetch standard, section 3.3), for HTTPRoutes and Ingresses.
 *
 * @param origins such as {@code https://a.example}, {@code https://*.example} or {@code *}
 * @param methods a header value; {@code *} allows those that a preflight asks for, as in {@code
 *     headers}
 * @param exposedHeaders a header value, or empty for none
 * @param maxAge how many seconds a browser may keep the result of a preflight
 */
public record CorsPolicy(
        Dialect dialect,
        List<String> origins,
        String methods,
        String headers,
        String exposedHeaders,
        boolean credentials,
        int maxAge) {
    private static final Pattern ONE_LABEL = Pattern.compile("[-a-z0-9]+");
    private static final Pattern LABELS = Pattern.compile("[-a-z0-9.]+");
    private static final Pattern DEFAULT_PORT =
            Pattern.compile("(?:(http://.*):80|(https://.*):443)");

    /** Whose reading of the settings applies. */
    public enum Dialect {
        /**
         * A wildcard covers several labels, and the proxy responds to every preflight (GEP-1767).
         */
        GATEWAY_API,

        /**
         * A wildcard covers one label, and the proxy responds to any OPTIONS request from an
         * allowed origin. A lone {@code *} is sent as it is, so browsers send no credentials for
         * it.
         */
        NGINX
    }

    public CorsPolicy {
        origins = origins.stream().map(CorsPolicy::normalize).toList();
    }

    private static String normalize(String origin) {
        var lower = origin.toLowerCase(Locale.ROOT);
        var port = DEFAULT_PORT.matcher(lower);
        return port.matches() ? requireNonNullElse(port.group(1), port.group(2)) : lower;
    }

    /** Responds to a preflight, or adds the headers to the response of the next decision. */
    public RoutingDecision apply(IncomingRequest request, Supplier<RoutingDecision> next) {
        boolean nginx = dialect == Dialect.NGINX;
        var origin = request.headers().get(HttpHeaderNames.ORIGIN);
        var method = request.headers().get(HttpHeaderNames.ACCESS_CONTROL_REQUEST_METHOD);
        var asked =
                String.join(
                        ", ",
                        request.headers().getAll(HttpHeaderNames.ACCESS_CONTROL_REQUEST_HEADERS));
        boolean everyone = nginx && origins.contains("*");
        var allowed = everyone ? "*" : origin != null && allows(origin) ? origin : null;
        boolean preflight =
                request.method().equals("OPTIONS")
                        && (nginx ? allowed != null : origin != null && method != null);
        return new RoutingDecision.Filtered(
                preflight ? new RoutingDecision.NoContent() : next.get(),
                response -> {
                    if (!everyone) {
                        response.add("Vary", "Origin");
                    }
                    if (allowed == null) {
                        return;
                    }
                    response.set("Access-Control-Allow-Origin", allowed);
                    set(response, "Access-Control-Allow-Credentials", credentials ? "true" : "");
                    set(response, "Access-Control-Expose-Headers", exposedHeaders);
                    if (preflight || nginx) {
                        set(
                                response,
                                "Access-Control-Allow-Methods",
                                methods.equals("*") && method != null ? method : methods);
                        set(
                                response,
                                "Access-Control-Allow-Headers",
                                headers.equals("*") ? asked : headers);
                        response.setInt("Access-Control-Max-Age", maxAge);
                    }
                });
    }

    private static void set(HttpHeaders response, String name, String value) {
        if (!value.isEmpty()) {
            response.set(name, value);
        }
    }

    private boolean allows(String requested) {
        var origin = normalize(requested);
        return origins.stream().anyMatch(pattern -> matches(pattern, origin));
    }

    private boolean matches(String pattern, String origin) {
        int star = pattern.indexOf('*');
        if (star < 0 || pattern.length() == 1) {
            return star == 0 || pattern.equals(origin);
        }
        int end = origin.length() - (pattern.length() - star - 1);
        return end > star
                && origin.startsWith(pattern.substring(0, star))
                && origin.endsWith(pattern.substring(star + 1))
                && (dialect == Dialect.NGINX ? ONE_LABEL : LABELS)
                        .matcher(origin)
                        .region(star, end)
                        .matches();
    }
}
