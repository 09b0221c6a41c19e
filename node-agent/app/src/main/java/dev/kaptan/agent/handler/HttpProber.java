package dev.kaptan.agent.handler;

import io.fabric8.kubernetes.api.model.HTTPGetAction;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Runs an HTTP GET probe with the same request and result messages as upstream's prober. */
final class HttpProber {

    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final int MAX_REDIRECTS = 10;

    private HttpProber() {}

    static ProbeOrHookResult run(HTTPGetAction get, ProbeOrHookTarget target, Duration timeout) {
        var host = target.host(get.getHost());
        var path = isEmpty(get.getPath()) ? "/" : get.getPath();
        var url =
                new HttpUrl(
                        "HTTPS".equals(get.getScheme()),
                        host,
                        target.port(get.getPort()),
                        path.startsWith("/") ? path : "/" + path);
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            return toResult(followRedirects(url, headers(get), deadline), url);
        } catch (SocketTimeoutException e) {
            return failure(
                    url,
                    "context deadline exceeded (Client.Timeout exceeded while awaiting headers)");
        } catch (ConnectException e) {
            return failure(
                    url, "dial tcp %s: connect: connection refused".formatted(url.hostAndPort()));
        } catch (IOException | IllegalArgumentException e) {
            return failure(url, String.valueOf(e.getMessage()));
        }
    }

    private static ProbeOrHookResult failure(HttpUrl url, String message) {
        return ProbeOrHookResult.failure("Get \"%s\": %s".formatted(url, message));
    }

    /**
     * Follows redirects on the same host; a redirect to another host counts as the final response.
     */
    private static HttpProbeClient.Response followRedirects(
            HttpUrl first, Map<String, String> headers, long deadline) throws IOException {
        var url = first;
        for (int followed = 0; ; followed++) {
            var response = HttpProbeClient.get(url, headers, deadline);
            var next = REDIRECTS.contains(response.code()) ? response.location() : null;
            if (next == null) {
                return response;
            }
            var location = url.resolve(next);
            if (!location.host().equals(first.host())) {
                return response;
            }
            if (followed == MAX_REDIRECTS - 1) {
                throw new IOException("stopped after 10 redirects");
            }
            if (URI.create(next).isAbsolute()) {
                headers.remove("Host");
            }
            url = location;
        }
    }

    /** Returns the probe's headers merged with the default headers. Names are case-insensitive. */
    private static Map<String, String> headers(HTTPGetAction get) {
        var headers = new LinkedHashMap<String, String>();
        for (var header : get.getHttpHeaders()) {
            var value = header.getValue() == null ? "" : header.getValue();
            headers.merge(canonical(header.getName()), value, (a, b) -> a + ", " + b);
        }
        headers.putIfAbsent("User-Agent", "kube-probe/1.37");
        headers.putIfAbsent("Accept", "*/*");
        headers.put("Connection", "close");
        return headers;
    }

    private static String canonical(String name) {
        for (var known : new String[] {"Host", "User-Agent", "Accept", "Connection"}) {
            if (known.equalsIgnoreCase(name)) {
                return known;
            }
        }
        return name;
    }

    private static ProbeOrHookResult toResult(HttpProbeClient.Response response, HttpUrl url) {
        return switch (response.code() / 100) {
            case 2 ->
                    ProbeOrHookResult.success(
                            "HTTP probe of %s: %d".formatted(url, response.code()));
            case 3 ->
                    ProbeOrHookResult.successWithWarning(
                            "Probe terminated redirects, Response body: " + response.body());
            default ->
                    ProbeOrHookResult.failure(
                            "HTTP probe failed with statuscode: " + response.code());
        };
    }

    private static boolean isEmpty(@Nullable String text) {
        return text == null || text.isEmpty();
    }
}
