package dev.kaptan.network.ingress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.kaptan.network.http.IncomingRequest;

import io.netty.handler.codec.http.HttpScheme;

import org.jspecify.annotations.Nullable;

import java.net.URLEncoder;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * The values of the variables of nginx and ingress-nginx for one request. Read them before the
 * request is forwarded, which changes its headers.
 *
 * @param route null before a path has matched
 * @param target the path and the query, which a rewrite changes
 * @param groups the decoded text of a group of the path's regular expression
 * @param id identifies the request
 */
record NginxVariables(
        IncomingRequest request,
        @Nullable IngressRoute route,
        String target,
        IntFunction<String> groups,
        UUID id) {

    static NginxVariables of(IncomingRequest request, @Nullable IngressRoute route) {
        var random = ThreadLocalRandom.current();
        return new NginxVariables(
                request,
                route,
                request.target(),
                route != null && route.path() instanceof IngressPath.Regex regex
                        ? regex.groups(request.path())
                        : _ -> "",
                new UUID(random.nextLong(), random.nextLong()));
    }

    NginxVariables rewrittenTo(String newTarget) {
        return new NginxVariables(request, route, newTarget, groups, id);
    }

    /** The subrequest for {@code auth-url} has a path of its own, and no query or groups. */
    NginxVariables ofSubrequest() {
        return new NginxVariables(request, route, "/_external-auth", _ -> "", id);
    }

    String get(String name) {
        return lookUp(name).apply(this);
    }

    private String serverPort() {
        int port = (request.secure() ? HttpScheme.HTTPS : HttpScheme.HTTP).port();
        return Integer.toString(request.reachablePort(port, port));
    }

    static boolean isGroup(String name) {
        return name.length() == 1 && name.charAt(0) >= '1' && name.charAt(0) <= '9';
    }

    /**
     * @throws IllegalArgumentException if the variable is not supported
     */
    static Function<NginxVariables, String> lookUp(String written) {
        var name = written.toLowerCase(Locale.ROOT);
        var suffix = name.substring(name.indexOf('_') + 1);
        return switch (name) {
            case "host", "server_name" -> of -> of.request.host();
            case "best_http_host" -> of -> of.header("host");
            case "scheme", "pass_access_scheme" -> of -> scheme(of.request);
            case "https" -> of -> of.request.secure() ? "on" : "";
            case "server_port", "pass_server_port", "pass_port" -> NginxVariables::serverPort;
            case "request_method" -> of -> of.request.method();
            case "request_uri" -> of -> of.request.target();
            case "escaped_request_uri" -> of -> URLEncoder.encode(of.request.target(), UTF_8);
            case "uri", "document_uri" -> of -> NginxUri.decode(of.target.split("\\?", 2)[0]);
            case "args", "query_string" -> NginxVariables::query;
            case "is_args" -> of -> of.query().isEmpty() ? "" : "?";
            case "content_type", "content_length" -> of -> of.header(name);
            case "remote_addr" -> of -> of.request.client().getHostAddress();
            case "remote_user" -> of -> BasicAuth.userOf(of.request);
            case "proxy_add_x_forwarded_for" -> NginxVariables::forwardedFor;
            case "request_id" -> of -> of.id.toString().replace("-", "");
            case "req_id" -> NginxVariables::givenOrOwnId;
            case "namespace" -> ofRoute(route -> route.backend().service().requiredNamespace());
            case "ingress_name" -> ofRoute(route -> route.options().ingress());
            case "service_name" -> ofRoute(route -> route.backend().service().name());
            case "service_port" ->
                    ofRoute(route ->
                            requireNonNullElse(
                                    route.backend().name(), "" + route.backend().number()));
            case "location_path" -> ofRoute(route -> NginxUri.bytesOf(route.source()));
            case String _ when isGroup(name) -> of -> of.groups.apply(Integer.parseInt(name));
            case String _ when name.startsWith("http_") -> of -> of.header(suffix);
            case String _ when name.startsWith("arg_") -> of -> valueIn(of.query(), "&", suffix);
            case String _ when name.startsWith("cookie_") ->
                    of -> valueIn(of.header("cookie"), "; *", suffix);
            default ->
                    throw new IllegalArgumentException(
                            "the variable $" + written + " is not supported");
        };
    }

    private static Function<NginxVariables, String> ofRoute(Function<IngressRoute, String> value) {
        return of -> of.route == null ? "" : value.apply(of.route);
    }

    static String scheme(IncomingRequest request) {
        return request.secure() ? "https" : "http";
    }

    private String query() {
        int mark = target.indexOf('?');
        return mark < 0 ? "" : target.substring(mark + 1);
    }

    private String header(String name) {
        return String.join(
                name.equals("cookie") ? "; " : ", ",
                request.headers().getAll(name.replace('_', '-')));
    }

    private String forwardedFor() {
        var earlier = header("x-forwarded-for");
        return (earlier.isEmpty() ? "" : earlier + ", ") + get("remote_addr");
    }

    private String givenOrOwnId() {
        var given = header("x-request-id");
        return given.isEmpty() ? get("request_id") : given;
    }

    /** Returns the first value of a name, which nginx finds in any case and does not decode. */
    private static String valueIn(String pairs, String separator, String name) {
        return Stream.of(pairs.split(separator))
                .filter(pair -> pair.regionMatches(true, 0, name + "=", 0, name.length() + 1))
                .map(pair -> pair.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    }
}
