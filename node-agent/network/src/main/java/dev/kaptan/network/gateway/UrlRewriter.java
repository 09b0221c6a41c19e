package dev.kaptan.network.gateway;

import dev.kaptan.network.http.PathRule;
import static java.util.Objects.requireNonNullElse;


import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPPathModifier;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRequestRedirectFilter;

import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/** What redirects and rewrites make of a request's address. The query stays as it is. */
final class UrlRewriter {

    private static final int HTTP = 80;
    private static final int HTTPS = 443;

    private UrlRewriter() {}

    /**
     * @param matched the prefix that may be replaced
     */
    static String path(HttpURI uri, @Nullable HTTPPathModifier change, PathRule matched) {
        var path = uri.getPath();
        var changed =
                change == null
                        ? path
                        : !"ReplacePrefixMatch".equals(change.getType())
                                ? absolute(change.getReplaceFullPath())
                                : absolute(
                                        withoutSlash(
                                                        requireNonNullElse(
                                                                change.getReplacePrefixMatch(), ""))
                                                + matched.behind(path));
        return uri.getQuery() == null ? changed : changed + "?" + uri.getQuery();
    }

    private static String absolute(String path) {
        return path.startsWith("/") ? path : "/" + path;
    }

    private static String withoutSlash(String path) {
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }

    /**
     * The value of {@code Location}.
     *
     * @param port of the listener
     */
    static String of(
            Request request, HTTPRequestRedirectFilter redirect, PathRule matched, int port) {
        var scheme =
                requireNonNullElse(redirect.getScheme(), request.isSecure() ? "https" : "http");
        int usual = scheme.equals("https") ? HTTPS : HTTP;
        int derived = redirect.getScheme() == null ? port : usual;
        int chosen = requireNonNullElse(redirect.getPort(), derived);
        return scheme
                + "://"
                + requireNonNullElse(redirect.getHostname(), Request.getServerName(request))
                + (chosen == usual ? "" : ":" + chosen)
                + path(request.getHttpURI(), redirect.getPath(), matched);
    }
}
