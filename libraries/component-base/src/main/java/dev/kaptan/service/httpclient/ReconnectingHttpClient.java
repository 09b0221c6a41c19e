package dev.kaptan.service.httpclient;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.PushPromiseHandler;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/**
 * An HTTP client that replaces its connections once its server has stopped responding. The JDK's
 * client sends no HTTP/2 PING and keeps a connection whose requests time out, so it would use a
 * silent one until TCP gives up after 15 minutes. Use one client for each server. Thread-safe.
 */
public final class ReconnectingHttpClient extends HttpClient {

    /**
     * Shorter than the default timeout of a webhook, so that the call after a timeout reconnects.
     */
    private static final Duration CALL_SILENCE = Duration.ofSeconds(5);

    private final ReconnectingBuilder builder;
    private HttpClient client;
    private boolean closed;

    /** When the first request since the last response was sent, in nanoseconds. */
    private @Nullable Long waitingSince;

    private ReconnectingHttpClient(ReconnectingBuilder builder) {
        this.builder = builder;
        this.client = builder.settings().build();
    }

    /** Returns a builder for calls that have timeouts. A reconnection lets them complete. */
    public static Builder forCalls(EnvironmentProxySelector proxies, SSLContext tls) {
        return new ReconnectingBuilder(
                proxies.client(tls), CALL_SILENCE, HttpClient::shutdown, client -> {});
    }

    /**
     * Returns a builder for a client that has streams, such as watches. A reconnection fails all
     * open requests.
     *
     * @param silence how long the server may leave all requests without a response
     * @param onBuild receives each client that is built, for a caller that cannot reach it
     *     otherwise
     */
    public static Builder forStreams(
            Builder settings, Duration silence, Consumer<HttpClient> onBuild) {
        return new ReconnectingBuilder(settings, silence, HttpClient::shutdownNow, onBuild);
    }

    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(
            HttpRequest request, BodyHandler<T> body) {
        return sendAsync(request, body, null);
    }

    @Override
    public synchronized <T> CompletableFuture<HttpResponse<T>> sendAsync(
            HttpRequest request, BodyHandler<T> body, @Nullable PushPromiseHandler<T> pushes) {
        long now = System.nanoTime();
        if (waitingSince == null) {
            waitingSince = now;
        } else if (!closed && now - waitingSince >= builder.silence().toNanos()) {
            builder.retire().accept(client);
            client = builder.settings().build();
            waitingSince = now;
        }
        var sender = client;
        BodyHandler<T> observed =
                headers -> {
                    onResponse(sender);
                    return body.apply(headers);
                };
        return sender.sendAsync(request, observed, pushes);
    }

    private synchronized void onResponse(HttpClient sender) {
        if (sender == client) {
            waitingSince = null;
        }
    }

    @Override
    public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> body)
            throws IOException, InterruptedException {
        return BoundedHttpCall.await(sendAsync(request, body), Long.MAX_VALUE);
    }

    private synchronized HttpClient current() {
        return client;
    }

    private synchronized HttpClient last() {
        closed = true;
        return client;
    }

    @Override
    public void shutdown() {
        last().shutdown();
    }

    @Override
    public void shutdownNow() {
        last().shutdownNow();
    }

    @Override
    public void close() {
        last().close();
    }

    @Override
    public boolean awaitTermination(Duration timeout) throws InterruptedException {
        return current().awaitTermination(timeout);
    }

    @Override
    public Optional<CookieHandler> cookieHandler() {
        return current().cookieHandler();
    }

    @Override
    public Optional<Duration> connectTimeout() {
        return current().connectTimeout();
    }

    @Override
    public Redirect followRedirects() {
        return current().followRedirects();
    }

    @Override
    public Optional<ProxySelector> proxy() {
        return current().proxy();
    }

    @Override
    public SSLContext sslContext() {
        return current().sslContext();
    }

    @Override
    public SSLParameters sslParameters() {
        return current().sslParameters();
    }

    @Override
    public Optional<Authenticator> authenticator() {
        return current().authenticator();
    }

    @Override
    public Version version() {
        return current().version();
    }

    @Override
    public Optional<Executor> executor() {
        return current().executor();
    }

    @Override
    public WebSocket.Builder newWebSocketBuilder() {
        return current().newWebSocketBuilder();
    }

    @Override
    public boolean isTerminated() {
        return current().isTerminated();
    }

    private record ReconnectingBuilder(
            Builder settings,
            Duration silence,
            Consumer<HttpClient> retire,
            Consumer<HttpClient> onBuild)
            implements Builder {

        @Override
        public HttpClient build() {
            var client = new ReconnectingHttpClient(this);
            onBuild.accept(client);
            return client;
        }

        @Override
        public Builder cookieHandler(CookieHandler value) {
            settings.cookieHandler(value);
            return this;
        }

        @Override
        public Builder connectTimeout(Duration value) {
            settings.connectTimeout(value);
            return this;
        }

        @Override
        public Builder sslContext(SSLContext value) {
            settings.sslContext(value);
            return this;
        }

        @Override
        public Builder sslParameters(SSLParameters value) {
            settings.sslParameters(value);
            return this;
        }

        @Override
        public Builder executor(Executor value) {
            settings.executor(value);
            return this;
        }

        @Override
        public Builder followRedirects(Redirect value) {
            settings.followRedirects(value);
            return this;
        }

        @Override
        public Builder version(Version value) {
            settings.version(value);
            return this;
        }

        @Override
        public Builder priority(int value) {
            settings.priority(value);
            return this;
        }

        @Override
        public Builder proxy(ProxySelector value) {
            settings.proxy(value);
            return this;
        }

        @Override
        public Builder authenticator(Authenticator value) {
            settings.authenticator(value);
            return this;
        }
    }
}
