package dev.kaptan.agent.handler;

import io.fabric8.kubernetes.api.model.HTTPGetAction;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Runs an HTTP GET probe or hook with the same request and result messages as upstream. */
final class HttpProber {

    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final int MAX_REDIRECTS = 10;
    private static final Pattern WORD_START = Pattern.compile("(?<=^|-)[a-z]");

    private HttpProber() {}

    /** Succeeds on a status from 200 to 399. */
    static ProbeOrHookResult probe(
            HTTPGetAction get, ProbeOrHookTarget target, String userAgent, Duration timeout) {
        var headers = headers(get, userAgent);
        headers.putIfAbsent("Connection", List.of("close"));
        return send(
                url(get, target), headers, timeout, HttpProber::toResult, UnaryOperator.identity());
    }

    /** Succeeds on any response, and falls back to HTTP if the server does not speak HTTPS. */
    static ProbeOrHookResult hook(
            HTTPGetAction get, ProbeOrHookTarget target, String userAgent, Duration timeout) {
        var url = url(get, target);
        var headers = headers(get, userAgent);
        headers.putIfAbsent("Accept-Encoding", List.of("gzip"));
        return send(
                url,
                headers,
                timeout,
                response -> ProbeOrHookResult.success(""),
                failure -> retryInHttp(url, headers, timeout, failure));
    }

    private static ProbeOrHookResult retryInHttp(
            HttpUrl url,
            Map<String, List<String>> headers,
            Duration timeout,
            ProbeOrHookResult failure) {
        headers.remove("Authorization");
        var warning =
                ProbeOrHookResult.successWithWarning(
                        "request to HTTPS lifecycle hook %s got HTTP response, retry with HTTP succeeded"
                                .formatted(url.hostAndPort()));
        var retried =
                send(
                        new HttpUrl(false, url.host(), url.port(), url.path()),
                        headers,
                        timeout,
                        response -> warning,
                        UnaryOperator.identity());
        return retried.success() ? retried : failure;
    }

    private static HttpUrl url(HTTPGetAction get, ProbeOrHookTarget target) {
        var path = isEmpty(get.getPath()) ? "/" : get.getPath();
        return new HttpUrl(
                "HTTPS".equals(get.getScheme()),
                target.host(get.getHost()),
                target.port(get.getPort()),
                path.startsWith("/") ? path : "/" + path);
    }

    private static ProbeOrHookResult send(
            HttpUrl url,
            Map<String, List<String>> headers,
            Duration timeout,
            Function<HttpProbeClient.Response, ProbeOrHookResult> judge,
            UnaryOperator<ProbeOrHookResult> ifNotHttps) {
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            return judge.apply(followRedirects(url, headers, deadline));
        } catch (HttpProbeClient.NotHttpsException e) {
            return ifNotHttps.apply(failure(url, String.valueOf(e.getMessage())));
        } catch (SocketTimeoutException e) {
            return failure(
                    url,
                    "context deadline exceeded (Client.Timeout exceeded while awaiting headers)");
        } catch (ConnectException | NoRouteToHostException e) {
            return failure(url, HttpProbeClient.dialError(url.host(), url.port(), e));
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
            HttpUrl first, Map<String, List<String>> headers, long deadline) throws IOException {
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

    /**
     * Returns the handler's headers and the default ones. An empty value removes a default header,
     * and is sent as it is for any other.
     */
    private static Map<String, List<String>> headers(HTTPGetAction get, String userAgent) {
        var headers = new LinkedHashMap<String, List<String>>();
        for (var header : get.getHttpHeaders()) {
            headers.computeIfAbsent(canonical(header.getName()), name -> new ArrayList<>())
                    .add(Objects.requireNonNullElse(header.getValue(), ""));
        }
        headers.putIfAbsent("User-Agent", List.of(userAgent));
        headers.putIfAbsent("Accept", List.of("*/*"));
        headers.computeIfPresent(
                "Accept", (name, values) -> values.getFirst().isEmpty() ? null : values);
        for (var single : List.of("Host", "User-Agent")) {
            headers.computeIfPresent(
                    single,
                    (name, values) -> values.getFirst().isEmpty() ? null : values.subList(0, 1));
        }
        return headers;
    }

    /** Capitalizes each word of a header name, as Go does. */
    private static String canonical(String name) {
        return WORD_START
                .matcher(name.toLowerCase(Locale.ROOT))
                .replaceAll(first -> first.group().toUpperCase(Locale.ROOT));
    }

    private static ProbeOrHookResult toResult(HttpProbeClient.Response response) {
        return switch (response.code() / 100) {
            case 2 -> ProbeOrHookResult.success("");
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
