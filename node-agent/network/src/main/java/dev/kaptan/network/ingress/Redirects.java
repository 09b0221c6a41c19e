package dev.kaptan.network.ingress;

import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.RoutingDecision;

import io.netty.handler.codec.http.HttpResponseStatus;

import org.jspecify.annotations.Nullable;

import java.util.regex.Pattern;

/**
 * The redirects of an Ingress, other than that to HTTPS.
 *
 * @param location where all requests for its paths go, or null
 * @param appRoot where requests for the root of its hosts go, or null
 * @param fromToWww whether the name with or without {@code www.} leads to each of its hosts
 */
record Redirects(
        @Nullable NginxTemplate location,
        int status,
        @Nullable NginxTemplate appRoot,
        boolean fromToWww) {
    private static final Pattern URL = Pattern.compile("(?:https?://|\\$scheme://|/)\\S*");
    private static final Pattern PATH = Pattern.compile("/\\S+");
    private static final Pattern STATUS = Pattern.compile("30[0-8]");
    private static final Pattern TEMPORAL_STATUS = Pattern.compile("30[0-7]");
    private static final String ORIGIN = "$scheme://$http_host";

    static Redirects of(NginxAnnotations annotations) {
        var permanent = annotations.essentialUnlessEmpty("permanent-redirect", Redirects::url);
        var temporal = annotations.essentialUnlessEmpty("temporal-redirect", Redirects::url);
        var permanentStatus = annotations.text("permanent-redirect-code", STATUS, "301");
        var temporalStatus = annotations.text("temporal-redirect-code", TEMPORAL_STATUS, "302");
        var appRoot =
                annotations.optional(
                        "app-root",
                        path -> new NginxTemplate(ORIGIN + NginxAnnotations.require(PATH, path)));
        return new Redirects(
                temporal == null ? permanent : temporal,
                Integer.parseInt(temporal == null ? permanentStatus : temporalStatus),
                appRoot,
                annotations.flag("from-to-www-redirect", false));
    }

    static NginxTemplate url(String text) {
        return new NginxTemplate(NginxAnnotations.require(URL, text));
    }

    static RoutingDecision to(int status, String location) {
        return new RoutingDecision.Redirect(status, location, _ -> {});
    }

    /** Returns the name with {@code www.} if the host lacks it, and otherwise without. */
    static String aliasOf(String host) {
        return host.startsWith("www.") ? host.substring("www.".length()) : "www." + host;
    }

    /** Sends a request for an alias to its host, at the same port. */
    static RoutingDecision fromAlias(IncomingRequest request, String host) {
        var authority = request.headers().get("Host", "");
        var port = authority.contains(":") ? authority.substring(authority.indexOf(':')) : "";
        return to(
                HttpResponseStatus.PERMANENT_REDIRECT.code(),
                NginxVariables.scheme(request)
                        + "://"
                        + host
                        + port
                        + withoutTrailingSlash(request));
    }

    static String withoutTrailingSlash(IncomingRequest request) {
        return request.target().replaceFirst("/$", "");
    }
}
