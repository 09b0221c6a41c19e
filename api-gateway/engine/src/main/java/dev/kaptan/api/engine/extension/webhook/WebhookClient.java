package dev.kaptan.api.engine.extension.webhook;

import dev.kaptan.service.httpclient.BoundedHttpCall;
import dev.kaptan.service.httpclient.ProxyEnvironment;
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
 * Posts to webhooks with the JDK's client. Connections are kept: there is a client for each name
 * and set of authorities, and the one that was unused for longest goes when there are too many.
 */
public final class WebhookClient implements WebhookCaller, AutoCloseable {

    /** How the system names it (EPIPE), for which the JDK has no type. */
    private static final String BROKEN_PIPE = "Broken pipe";

    private static final Duration CONNECT = Duration.ofSeconds(10);
    private static final int MOST_CLIENTS = 64;

    /** A webhook may not fill the heap. */
    private static final long LONGEST_ANSWER = 64L << 20;

    private static final int SERVER_ERROR = 500;

    private record ClientKey(String serverName, String authorities) {}

    private final Map<ClientKey, HttpClient> clients = new LinkedHashMap<>(16, 0.75f, true);
    private final ProxyEnvironment proxies;

    /** With the proxies of this process. */
    public WebhookClient() {
        this(ProxyEnvironment.OF_PROCESS);
    }

    /**
     * @param proxies on the way to webhooks that are no Service
     */
    public WebhookClient(ProxyEnvironment proxies) {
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
            throw new WebhookCallException(shown + reason(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WebhookCallException(shown + "context canceled");
        }
    }

    /**
     * A server may close a kept connection just when it is used again. Then there is another one,
     * as with upstream's client; the JDK's does that for GET alone.
     */
    private static HttpResponse<byte[]> send(
            HttpClient client, HttpRequest request, Duration timeout)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        try {
            return BoundedHttpCall.send(client, request, LONGEST_ANSWER, timeout);
        } catch (IOException e) {
            var left = timeout.minusNanos(System.nanoTime() - start);
            if (!isCut(e) || left.toMillis() <= 0) {
                throw e;
            }
            return BoundedHttpCall.send(client, request, LONGEST_ANSWER, left);
        }
    }

    /**
     * Whether a connection that was there ended without a word, which the first write meets or the
     * next read.
     */
    private static boolean isCut(Throwable failure) {
        return failure instanceof EOFException
                || (failure instanceof SocketException && !(failure instanceof ConnectException))
                || BROKEN_PIPE.equals(failure.getMessage())
                || (failure.getCause() != null && isCut(failure.getCause()));
    }

    /** The innermost message: a TLS failure hides its reason in its causes. */
    private static String reason(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null && cause.getCause() != cause) {
            cause = cause.getCause();
        }
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }

    /** Upstream's words for answers that are none. */
    private static byte[] body(HttpResponse<byte[]> answer) {
        int code = answer.statusCode();
        if (code >= SERVER_ERROR) {
            String text = new String(answer.body(), StandardCharsets.UTF_8).strip();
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
        return answer.body();
    }

    /** A Service leads to the address of a Pod, which may be any. */
    private ProxyEnvironment proxies(WebhookEndpoint endpoint) {
        return endpoint.serverName().endsWith(".svc") ? ProxyEnvironment.NONE : proxies;
    }

    private HttpClient client(WebhookEndpoint endpoint) {
        var wanted = new ClientKey(endpoint.serverName(), endpoint.authorities());
        synchronized (clients) {
            HttpClient known = clients.get(wanted);
            if (known != null) {
                return known;
            }
            if (clients.size() == MOST_CLIENTS) {
                var oldest = clients.entrySet().iterator();
                oldest.next().getValue().shutdown();
                oldest.remove();
            }
            HttpClient made =
                    HttpClient.newBuilder()
                            .connectTimeout(CONNECT)
                            .followRedirects(HttpClient.Redirect.NEVER)
                            .proxy(proxies(endpoint))
                            .sslContext(
                                    CaBundleSslContexts.forServer(
                                            endpoint.serverName(), endpoint.authorities()))
                            .build();
            clients.put(wanted, made);
            return made;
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
