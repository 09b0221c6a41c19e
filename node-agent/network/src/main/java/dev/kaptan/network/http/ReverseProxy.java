package dev.kaptan.network.http;

import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Passes requests on to the Pods that a router names. */
final class ReverseProxy extends Handler.Abstract {

    /**
     * A segment that servers take for this directory or the one above (RFC 3986, section 5.2.4),
     * some of them after they have decoded separators or cut off parameters. Clients resolve such
     * segments before they send a path.
     */
    private static final Pattern DOTS =
            Pattern.compile(
                    "(?:^|[/\\\\]|%2f|%5c)(?:\\.|%2e){1,2}(?:$|[/\\\\;]|%2f|%5c|%3b)",
                    Pattern.CASE_INSENSITIVE);

    /** The replacement character, which stands for bytes that could not be decoded. */
    private static final int NOT_UTF_8 = 0xFFFD;

    private final HttpRouter router;
    private final BackendSelector servers;
    private final NetworkPolicyCheck guard;
    private final HttpClient client;
    private final Duration bodySilence;

    ReverseProxy(
            HttpRouter router, BackendSelector servers, NetworkPolicyCheck guard, HttpClient client, Duration bodySilence) {
        this.router = router;
        this.servers = servers;
        this.guard = guard;
        this.client = client;
        this.bodySilence = bodySilence;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        switch (destination(request)) {
            case RoutingDecision.Reject(int status, String message) ->
                    Response.writeError(request, response, callback, status, message);
            case RoutingDecision.Redirect redirect -> {
                response.setStatus(redirect.status());
                response.getHeaders().put(HttpHeader.LOCATION, redirect.location());
                redirect.answer().accept(response.getHeaders());
                callback.succeeded();
            }
            case RoutingDecision.Forward way -> {
                if (ProxiedHeaders.upgrade(request).isEmpty()) {
                    var timed = new BodyTimeoutRequest(request, bodySilence);
                    new ProxyExchange(client, guarded(request), way, timed, response, callback).send();
                } else {
                    upgrade(way, request, response, callback);
                }
            }
        }
        return true;
    }

    private RoutingDecision destination(Request request) {
        var uri = request.getHttpURI();
        if (!isPlain(uri.getPath())) {
            return new RoutingDecision.Reject(
                    HttpStatus.BAD_REQUEST_400, "the path has a segment of dots");
        }
        // Jetty has dropped or replaced these bytes, so they cannot be forwarded unchanged.
        if (uri.getFragment() != null || uri.getPathQuery().indexOf(NOT_UTF_8) >= 0) {
            return new RoutingDecision.Reject(
                    HttpStatus.BAD_REQUEST_400,
                    "the request target has a fragment or is not valid UTF-8");
        }
        return router.find(request);
    }

    /**
     * Whether rules and the Pod read the same path. By {@code /open/../closed} the client would
     * reach what no rule leads to.
     *
     * @param path null if the request has none
     */
    private static boolean isPlain(@Nullable String path) {
        return path != null && !DOTS.matcher(path).find();
    }

    /** Pods that policies close to this client are as good as gone. */
    private BackendSelector guarded(Request request) {
        var from = Request.getRemoteAddr(request);
        return (target, tried) -> {
            var left = new ArrayList<>(tried);
            var server = servers.choose(target, left);
            while (server != null && !guard.lets(from, server.address(), server.port())) {
                left.add(server);
                server = servers.choose(target, left);
            }
            return server;
        };
    }

    private void upgrade(
            RoutingDecision.Forward way, Request request, Response response, Callback callback) {
        var server = guarded(request).choose(way.target(), List.of());
        if (server == null) {
            ProxyExchange.unavailable(way.target(), request, response, callback);
        } else {
            new UpgradeExchange(server, way, request, response, callback).run();
        }
    }
}
