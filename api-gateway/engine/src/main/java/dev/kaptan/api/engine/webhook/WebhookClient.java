package dev.kaptan.api.engine.webhook;

import dev.kaptan.service.RootCause;
import dev.kaptan.service.httpclient.BoundedHttpCall;
import dev.kaptan.service.httpclient.EnvironmentProxySelector;
import dev.kaptan.service.httpclient.ReconnectingHttpClient;
import dev.kaptan.service.tls.CaBundleSslContexts;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Calls webhooks with the JDK's HTTP client. To reuse connections, it keeps one client per server
 * name and CA bundle in an LRU cache.
 */
public final class WebhookClient implements WebhookCaller, AutoCloseable {

    /** The OS error message for EPIPE, for which the JDK has no exception type. */
    private static final String BROKEN_PIPE = "Broken pipe";

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_CLIENTS = 64;

    /** Keeps a webhook from exhausting the heap. */
    private static final long MAX_RESPONSE_BYTES = 64L << 20;

    private static final int SERVER_ERROR = 500;

    private record ClientKey(String serverName, String authorities) {}

    private final Map<ClientKey, HttpClient> clients = new LinkedHashMap<>(16, 0.75f, true);
    private final EnvironmentProxySelector proxies;

    /** Creates a client that uses the HTTP proxy settings of this process. */
    public WebhookClient() {
        this(EnvironmentProxySelector.FROM_PROCESS_ENV);
    }

    /** Creates a client that uses the given proxies for webhooks that are not Services. */
    public WebhookClient(EnvironmentProxySelector proxies) {
        this.proxies = proxies;
    }

    @Override
    public byte[] post(WebhookEndpoint endpoint, byte[] json, Duration timeout) {
        String shown = "Post \"" + endpoint.url() + "\": ";
        try {
            var request =
                    proxies(endpoint)
                            .request(endpoint.uri())
                            .header("Content-Type", "application/json")
                            .header("Accept", "application/json, */*")
                            .POST(BodyPublishers.ofByteArray(json))
                            .build();
            return body(send(client(endpoint), request, timeout));
        } catch (HttpTimeoutException e) {
            throw new WebhookCallException(shown + "context deadline exceeded");
        } catch (IOException | IllegalArgumentException e) {
            throw new WebhookCallException(shown + RootCause.message(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WebhookCallException(shown + "context canceled");
        }
    }

    /**
     * Sends a request, and retries once if the server closed the reused keep-alive connection, as
     * upstream does. The JDK's client retries only GET requests.
     */
    private static HttpResponse<byte[]> send(
            HttpClient client, HttpRequest request, Duration timeout)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        try {
            return BoundedHttpCall.send(client, request, MAX_RESPONSE_BYTES, timeout);
        } catch (IOException e) {
            var left = timeout.minusNanos(System.nanoTime() - start);
            if (!isConnectionDropped(e) || left.toMillis() <= 0) {
                throw e;
            }
            return BoundedHttpCall.send(client, request, MAX_RESPONSE_BYTES, left);
        }
    }

    /**
     * Returns whether an established connection was dropped without a response, as detected by the
     * first write or the next read.
     */
    private static boolean isConnectionDropped(Throwable failure) {
        return failure instanceof EOFException
                || (failure instanceof SocketException && !(failure instanceof ConnectException))
                || BROKEN_PIPE.equals(failure.getMessage())
                || (failure.getCause() != null && isConnectionDropped(failure.getCause()));
    }

    /** Returns the body, or fails with upstream's message for an unsuccessful status. */
    private static byte[] body(HttpResponse<byte[]> response) {
        int code = response.statusCode();
        if (code >= SERVER_ERROR) {
            String text = new String(response.body(), StandardCharsets.UTF_8).strip();
            throw new WebhookCallException(
                    "an error on the server (\"%s\") has prevented the request from succeeding"
                            .formatted(text.isEmpty() ? "unknown" : text));
        }
        if (code == 404) {
            throw new WebhookCallException("the server could not find the requested resource");
        }
        if (code < 200 || code > 299) {
            throw new WebhookCallException(
                    "the server responded with the status code %d but did not return more information"
                            .formatted(code));
        }
        return response.body();
    }

    /**
     * Returns the HTTP proxy settings. Services bypass the proxy, because they resolve to Pod IPs.
     */
    private EnvironmentProxySelector proxies(WebhookEndpoint endpoint) {
        return endpoint.serverName().endsWith(".svc") ? EnvironmentProxySelector.NONE : proxies;
    }

    private HttpClient client(WebhookEndpoint endpoint) {
        var desired = new ClientKey(endpoint.serverName(), endpoint.caBundle());
        synchronized (clients) {
            HttpClient known = clients.get(desired);
            if (known != null) {
                return known;
            }
            if (clients.size() == MAX_CLIENTS) {
                var oldest = clients.entrySet().iterator();
                oldest.next().getValue().shutdown();
                oldest.remove();
            }
            HttpClient created =
                    ReconnectingHttpClient.forCalls(
                                    proxies(endpoint),
                                    CaBundleSslContexts.forServer(
                                            endpoint.serverName(), endpoint.caBundle()))
                            .connectTimeout(CONNECT_TIMEOUT)
                            .followRedirects(HttpClient.Redirect.NEVER)
                            .build();
            clients.put(desired, created);
            return created;
        }
    }

    @Override
    public void close() {
        synchronized (clients) {
            clients.values().forEach(HttpClient::shutdownNow);
            clients.clear();
        }
    }
}
