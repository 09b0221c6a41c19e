package dev.kaptan.testcluster.inprocess;

import dev.kaptan.api.engine.endpoints.loopback.ApiCall;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.testcluster.gateway.Caller;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.RequestConfig;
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

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** A fabric8 HTTP client that calls the API server directly. It has no timeouts or retries. */
final class InProcessHttpClient
        extends StandardHttpClient<
                InProcessHttpClient,
                InProcessHttpClient.Factory,
                InProcessHttpClient.ClientBuilder> {

    record Factory(InProcessTransport transport, Caller caller) implements HttpClient.Factory {

        @Override
        public HttpClient.Builder newBuilder() {
            return new ClientBuilder(this);
        }

        /** Skips the TLS setup and interceptors of the default implementation. */
        @Override
        public HttpClient.Builder newBuilder(Config config) {
            return newBuilder();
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

    private InProcessHttpClient(ClientBuilder builder, AtomicBoolean closed) {
        super(builder, closed);
    }

    @Override
    public <V> CompletableFuture<HttpResponse<V>> sendAsync(HttpRequest request, Class<V> type) {
        try {
            var response = send((StandardHttpRequest) request);
            return CompletableFuture.completedFuture(
                    response.with(type.cast(convert(response.body(), type))));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static Object convert(InputStream body, Class<?> type) throws IOException {
        if (type == InputStream.class) {
            return body;
        }
        if (type == Reader.class) {
            return new InputStreamReader(body, StandardCharsets.UTF_8);
        }
        var bytes = body.readAllBytes();
        return type == String.class ? new String(bytes, StandardCharsets.UTF_8) : bytes;
    }

    @Override
    public CompletableFuture<HttpResponse<AsyncBody>> consumeBytesDirect(
            StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        try {
            var response = send(request);
            return CompletableFuture.completedFuture(
                    response.<AsyncBody>with(new StreamingBody(response.body(), consumer)));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private InProcessResponse<InputStream> send(StandardHttpRequest request) throws IOException {
        var factory = builder.getClientFactory();
        try {
            return switch (factory.transport()
                    .serve(factory.caller(), call(request, factory.caller()))) {
                case ApiResponse.Document document ->
                        new InProcessResponse<>(request, document.code(), read(document.content()));
                case ApiResponse.Watch watch ->
                        new InProcessResponse<>(request, 200, factory.transport().open(watch));
                default -> throw ApiException.badRequest("components cannot open streams to nodes");
            };
        } catch (ApiException rejection) {
            return new InProcessResponse<>(
                    request,
                    rejection.code(),
                    new ByteArrayInputStream(Json.bytes(rejection.status().toJson())));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted during " + request.uri().getPath());
        }
    }

    private static InputStream read(ApiResponse.Content content) throws IOException {
        var bytes = new ByteArrayOutputStream((int) content.length());
        content.writeTo(bytes);
        return new ByteArrayInputStream(bytes.toByteArray());
    }

    private ApiCall call(StandardHttpRequest request, Caller caller) throws IOException {
        var headers = new TreeMap<String, List<String>>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(request.headers());
        headers.put("User-Agent", List.of(caller.name()));
        if (request.getContentType() != null) {
            headers.put("Content-Type", List.of(request.getContentType()));
        }
        var config = getTag(RequestConfig.class);
        if (config != null && config.getImpersonateUsername() != null) {
            headers.put("Impersonate-User", List.of(config.getImpersonateUsername()));
        }
        var body = body(request);
        return new ApiCall(
                request.method(),
                request.uri().getPath(),
                ApiCall.parseQuery(request.uri().getRawQuery()),
                name -> headers.getOrDefault(name, List.of()),
                () -> body);
    }

    private static byte[] body(StandardHttpRequest request) throws IOException {
        return switch (request.body()) {
            case StandardHttpRequest.StringBodyContent text ->
                    text.getContent().getBytes(StandardCharsets.UTF_8);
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
