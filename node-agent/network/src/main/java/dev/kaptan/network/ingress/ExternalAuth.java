package dev.kaptan.network.ingress;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.network.ingress.RequestHeaderRules.Header;
import dev.kaptan.routing.ingress.IngressClasses;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Asks the server at {@code auth-url} whether a request may pass. Only status 2xx grants it.
 *
 * @param headers the changes to the client's headers for that server
 * @param copied the response headers that replace the client's for the Pod
 * @param signIn where a client goes after status 401, or null
 * @param alwaysSetCookie whether the server's cookies also accompany a refusal
 */
record ExternalAuth(
        AuthUrl url,
        String method,
        RequestHeaderRules headers,
        RequestHeaderRules copied,
        @Nullable NginxTemplate signIn,
        boolean alwaysSetCookie) {
    private static final Pattern METHOD = Pattern.compile("GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS");
    private static final Pattern PARAMETER = Pattern.compile("[-\\w]+");

    /** They only tune ingress-nginx, and are reported as having no effect. */
    static final Pattern TUNING = Pattern.compile("auth-(?:cache|keepalive).*");

    private static final RoutingDecision FAILED =
            new RoutingDecision.Reject(
                    HttpResponseStatus.INTERNAL_SERVER_ERROR.code(),
                    "the server at auth-url gave no usable response");

    /**
     * Returns null if there is no {@code auth-url}, or if it is unusable and the Ingress is
     * refused.
     */
    static @Nullable ExternalAuth of(
            Ingress ingress, NginxAnnotations annotations, IngressHostOwnership owners) {
        if (annotations.unread().getOrDefault(NginxAnnotations.PREFIX + "auth-url", "").isBlank()) {
            return null;
        }
        var url = annotations.essential("auth-url", text -> AuthUrl.parse(text, ingress, owners));
        var method =
                annotations.essentialUnlessEmpty(
                        "auth-method", text -> NginxAnnotations.require(METHOD, text));
        var parameter = annotations.text("auth-signin-redirect-param", PARAMETER, "rd");
        var signIn = annotations.optional("auth-signin", text -> signIn(text, parameter));
        var copied =
                annotations.essential(
                        "auth-response-headers",
                        text ->
                                NginxAnnotations.parseList(text).stream()
                                        .map(name -> new Header(name, ""))
                                        .toList());
        var snippet = annotations.essential("auth-snippet", RequestHeaderRules::parse);
        var redirect =
                annotations.setting(
                        "auth-request-redirect",
                        NginxTemplate::new,
                        new NginxTemplate("$request_uri"));
        boolean alwaysSetCookie = annotations.flag("auth-always-set-cookie", false);
        if (url == null) {
            return null;
        }
        var headers =
                new ArrayList<>(
                        List.of(
                                new Header("Host", url.host()),
                                new Header("X-Original-URL", "$scheme://$http_host$request_uri"),
                                new Header("X-Original-URI", "$request_uri"),
                                new Header("X-Original-Method", "$request_method"),
                                new Header("X-Sent-From", "nginx-ingress-controller"),
                                new Header("X-Auth-Request-Redirect", redirect)));
        headers.addAll(requireNonNullElse(snippet, List.of()));
        return new ExternalAuth(
                url,
                requireNonNullElse(method, "GET"),
                new RequestHeaderRules(headers, IngressClasses.isNginx(ingress)),
                new RequestHeaderRules(requireNonNullElse(copied, List.of()), false),
                signIn,
                alwaysSetCookie);
    }

    /** Adds the parameter with the URL to return to, unless it is there. */
    private static NginxTemplate signIn(String url, String parameter) {
        return Redirects.url(
                url.contains("?" + parameter + "=") || url.contains("&" + parameter + "=")
                        ? url
                        : url
                                + (url.contains("?") ? "&" : "?")
                                + parameter
                                + "=$scheme://$http_host$escaped_request_uri");
    }

    RoutingDecision guard(
            NginxVariables variables, IngressRouter router, Supplier<RoutingDecision> granted) {
        var asked = url.requestFor(variables.ofSubrequest(), method);
        var backend = url.backend();
        if (backend != null) {
            return ask(
                    variables,
                    new RoutingDecision.Forward(
                            backend, asked.target(), _ -> {}, _ -> {}, url.options()),
                    granted);
        }
        return router.resolve(
                asked,
                route -> {
                    var forward = route == null ? null : route.forwardSubrequest(asked);
                    return forward == null ? FAILED : ask(variables, forward, granted);
                });
    }

    private RoutingDecision ask(
            NginxVariables variables,
            RoutingDecision.Forward forward,
            Supplier<RoutingDecision> granted) {
        var own = headers.changes(variables.ofSubrequest());
        return new RoutingDecision.Subrequest(
                method,
                new RoutingDecision.Forward(
                        forward.serviceBackend(),
                        forward.target(),
                        own.andThen(forward.requestHeaders()),
                        _ -> {},
                        forward.options()),
                response -> response == null ? FAILED : decide(variables, response, granted));
    }

    private RoutingDecision decide(
            NginxVariables variables, HttpResponse response, Supplier<RoutingDecision> granted) {
        var received = response.headers();
        Consumer<HttpHeaders> cookies =
                sent -> sent.add("Set-Cookie", received.getAll("Set-Cookie"));
        int status = response.status().code();
        if (response.status().codeClass() == HttpStatusClass.SUCCESS) {
            return new RoutingDecision.Filtered(
                    granted.get(),
                    outgoing -> {
                        copied.removals(variables.request()).accept(outgoing);
                        copied.headers()
                                .forEach(each ->
                                        outgoing.set(each.name(), received.getAll(each.name())));
                    },
                    cookies,
                    () -> {});
        }
        boolean unauthorized = status == HttpResponseStatus.UNAUTHORIZED.code();
        if (unauthorized && signIn != null) {
            return new RoutingDecision.Redirect(
                    HttpResponseStatus.FOUND.code(), signIn.expand(variables), cookies);
        }
        if (!unauthorized && status != HttpResponseStatus.FORBIDDEN.code()) {
            return FAILED;
        }
        Consumer<HttpHeaders> challenge =
                sent -> sent.add("WWW-Authenticate", received.getAll("WWW-Authenticate"));
        return new RoutingDecision.Filtered(
                new RoutingDecision.Reject(status, "the server at auth-url refused the request"),
                alwaysSetCookie ? challenge.andThen(cookies) : challenge);
    }
}
