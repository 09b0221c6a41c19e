package dev.kaptan.client.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.service.FileLimit;
import dev.kaptan.service.concurrent.BlockingIoThreads;
import dev.kaptan.service.inprocess.InProcessRequest;
import dev.kaptan.service.inprocess.InProcessResponse;
import dev.kaptan.service.inprocess.InProcessServer;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.StandardHttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.http.StandardWebSocketBuilder;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketResponse;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** A fabric8 HTTP client that calls an API server in this process. Interceptors apply as usual. */
final class InProcessHttpClient
        extends StandardHttpClient<
                InProcessHttpClient,
                InProcessHttpClient.Factory,
                InProcessHttpClient.ClientBuilder> {

    /**
     * @param timeout for requests that have none; zero for no limit
     */
    record Factory(InProcessServer server, Duration timeout, List<X509Certificate> certificates)
            implements HttpClient.Factory {

        @Override
        public HttpClient.Builder newBuilder() {
            return new ClientBuilder(this);
        }

        /**
         * Takes the credentials and the retry limit from the configuration, but skips its TLS and
         * proxy setup.
         */
        @Override
        public HttpClient.Builder newBuilder(Config config) {
            var builder = new Factory(server, timeout, certificates(config)).newBuilder();
            builder.tag(config.getRequestConfig());
            HttpClientUtils.createApplicableInterceptors(config, this)
                    .forEach(builder::addOrReplaceInterceptor);
            return builder;
        }

        private static List<X509Certificate> certificates(Config config) {
            var data = config.getClientCertData();
            var file = config.getClientCertFile();
            if (data == null && file == null) {
                return List.of();
            }
            try {
                var pem =
                        data == null
                                ? FileLimit.SETTINGS.readBytes(Path.of(file))
                                : Base64.getMimeDecoder().decode(data);
                return CertificateFactory.getInstance("X.509")
                        .generateCertificates(new ByteArrayInputStream(pem))
                        .stream()
                        .map(X509Certificate.class::cast)
                        .toList();
            } catch (IOException | CertificateException e) {
                throw new UnusableCredentialsException(
                        "the client certificate cannot be read: " + e.getMessage(), e);
            }
        }
    }

    static final class ClientBuilder
            extends StandardHttpClientBuilder<
                    InProcessHttpClient, InProcessHttpClient.Factory, ClientBuilder> {

        ClientBuilder(InProcessHttpClient.Factory factory) {
            super(factory);
        }

        @Override
        public InProcessHttpClient build() {
            return new InProcessHttpClient(
                    this, client == null ? new AtomicBoolean() : client.getClosed());
        }

        @Override
        protected ClientBuilder newInstance(InProcessHttpClient.Factory factory) {
            return new ClientBuilder(factory);
        }
    }

    private record Reply<T>(
            HttpRequest request, int code, Map<String, List<String>> headers, T body)
            implements HttpResponse<T> {

        @Override
        public List<String> headers(String key) {
            return headers.getOrDefault(key, List.of());
        }

        @Override
        public Optional<HttpResponse<?>> previousResponse() {
            return Optional.empty();
        }
    }

    private InProcessHttpClient(ClientBuilder builder, AtomicBoolean closed) {
        super(builder, closed);
    }

    /** Hands a stream to its reader directly, where fabric8 would copy it on another thread. */
    @Override
    public <V> CompletableFuture<HttpResponse<V>> sendAsync(HttpRequest request, Class<V> type) {
        if (type != InputStream.class) {
            return super.sendAsync(request, type);
        }
        var result = new CompletableFuture<HttpResponse<V>>();
        var unused =
                consumeBytes(request, (buffers, body) -> {})
                        .whenComplete((response, failure) -> {
                            if (failure != null) {
                                result.completeExceptionally(failure);
                                return;
                            }
                            var body = (InProcessBody) response.body();
                            if (!result.complete(
                                    new Reply<>(
                                            request,
                                            response.code(),
                                            response.headers(),
                                            type.cast(body.stream())))) {
                                body.cancel();
                            }
                        });
        return result;
    }

    @Override
    public CompletableFuture<HttpResponse<AsyncBody>> consumeBytesDirect(
            StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        var factory = builder.getClientFactory();
        var result = new CompletableFuture<HttpResponse<AsyncBody>>();
        Consumer<InProcessResponse> receiver =
                response -> {
                    var body = new InProcessBody(response.body(), consumer);
                    if (!result.complete(
                            new Reply<>(request, response.code(), response.headers(), body))) {
                        body.cancel();
                    }
                };
        // A caller that waits for the whole response serves its own request, which saves two thread
        // switches. The server has no deadline for a proxied request, so its caller must stay free
        // to give up.
        boolean streaming =
                !ResponseLimitInterceptor.isBuffered(consumer)
                        || request.uri().getRawPath().contains("/proxy");
        var timeout = Objects.requireNonNullElse(request.getTimeout(), factory.timeout());
        Runnable call =
                () -> {
                    try {
                        factory.server()
                                .serve(
                                        convert(
                                                request,
                                                factory.certificates(),
                                                streaming,
                                                timeout),
                                        receiver);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        result.completeExceptionally(
                                new InterruptedIOException(
                                        "interrupted during " + request.uri().getPath()));
                    } catch (IOException | RuntimeException | Error e) {
                        result.completeExceptionally(e);
                    }
                };
        if (!streaming) {
            call.run();
            return result;
        }
        BlockingIoThreads.builder().name("in-process-request").start(call);
        return timeout.isPositive()
                ? result.orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
                : result;
    }

    private static InProcessRequest convert(
            StandardHttpRequest request,
            List<X509Certificate> certificates,
            boolean streaming,
            Duration timeout)
            throws IOException {
        var body = body(request);
        var headers = new HashMap<>(request.headers());
        if (request.getContentType() != null) {
            headers.put("Content-Type", List.of(request.getContentType()));
        }
        if (request.body() != null) {
            headers.put("Content-Length", List.of(Integer.toString(body.length)));
        }
        return new InProcessRequest(
                request.method(), request.uri(), headers, body, certificates, streaming, timeout);
    }

    private static byte[] body(StandardHttpRequest request) throws IOException {
        return switch (request.body()) {
            case StandardHttpRequest.StringBodyContent text -> text.getContent().getBytes(UTF_8);
            case StandardHttpRequest.ByteArrayBodyContent bytes -> bytes.getContent();
            case StandardHttpRequest.InputStreamBodyContent stream ->
                    stream.getContent().readAllBytes();
            case null, default -> new byte[0];
        };
    }

    @Override
    public CompletableFuture<WebSocketResponse> buildWebSocketDirect(
            StandardWebSocketBuilder request, WebSocket.Listener listener) {
        throw new UnsupportedOperationException("in-process clients do not use WebSocket");
    }

    @Override
    protected void doClose() {}
}
