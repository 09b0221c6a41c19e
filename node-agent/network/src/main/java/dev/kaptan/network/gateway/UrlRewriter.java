package dev.kaptan.network.gateway;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.PathRule;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPPathModifier;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRequestRedirectFilter;

import org.jspecify.annotations.Nullable;

/** Computes the URL for redirect and rewrite filters. The query is left unchanged. */
final class UrlRewriter {

    private static final int HTTP = 80;
    private static final int HTTPS = 443;

    private UrlRewriter() {}

    /**
     * Returns the request path after applying the filter's path modifier, if any.
     *
     * @param matched the matched prefix, which {@code ReplacePrefixMatch} replaces
     */
    static String path(
            IncomingRequest request, @Nullable HTTPPathModifier change, PathRule matched) {
        var path = request.path();
        var changed =
                change == null
                        ? path
                        : !"ReplacePrefixMatch".equals(change.getType())
                                ? absolute(change.getReplaceFullPath())
                                : absolute(
                                        withoutSlash(
                                                        requireNonNullElse(
                                                                change.getReplacePrefixMatch(), ""))
                                                + matched.remainder(path));
        return request.query() == null ? changed : changed + "?" + request.query();
    }

    private static String absolute(String path) {
        return path.startsWith("/") ? path : "/" + path;
    }

    private static String withoutSlash(String path) {
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }

    /**
     * Returns the value of the {@code Location} header.
     *
     * @param port the listener's port
     */
    static String location(
            IncomingRequest request,
            HTTPRequestRedirectFilter redirect,
            PathRule matched,
            int port) {
        var scheme = requireNonNullElse(redirect.getScheme(), request.secure() ? "https" : "http");
        int usual = scheme.equals("https") ? HTTPS : HTTP;
        int derived = redirect.getScheme() == null ? port : usual;
        int named = requireNonNullElse(redirect.getPort(), derived);
        int chosen = redirect.getHostname() == null ? request.reachablePort(port, named) : named;
        return scheme
                + "://"
                + requireNonNullElse(redirect.getHostname(), request.host())
                + (chosen == usual ? "" : ":" + chosen)
                + path(request, redirect.getPath(), matched);
    }
}
