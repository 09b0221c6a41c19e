package dev.kaptan.api.engine.server.inprocess;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.WebSocketWriter;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.service.inprocess.InProcessRequest;
import dev.kaptan.service.inprocess.InProcessResponse;
import dev.kaptan.service.inprocess.ResponsePipe;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Flow.Subscription;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A request from this process. A complete response reaches the client in one piece, and a stream
 * through a pipe.
 */
final class InProcessExchange extends Exchange {

    private final InProcessRequest request;
    private final Consumer<InProcessResponse> client;
    private final Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private @Nullable InputStream in;
    private @Nullable InProcessResponse whole;
    private volatile @Nullable ResponsePipe pipe;
    private volatile ApiResponse.@Nullable Frames events;
    private @Nullable Runnable onDisconnect;
    private boolean disconnected;

    InProcessExchange(InProcessRequest request, Consumer<InProcessResponse> client) {
        super(request.method(), request.uri().getRawPath(), request.uri().getRawQuery());
        this.request = request;
        this.client = client;
    }

    @Override
    public @Nullable String header(String name) {
        var values = request.header(name);
        return values.isEmpty() ? null : values.getFirst();
    }

    @Override
    public List<String> headers(String name) {
        return request.header(name);
    }

    @Override
    public Collection<String> headerNames() {
        return request.headers().keySet();
    }

    @Override
    public long contentLength() {
        return request.body().length;
    }

    @Override
    public InputStream in() {
        if (in == null) {
            in = new ByteArrayInputStream(request.body());
        }
        return in;
    }

    @Override
    public String remoteAddress() {
        return "127.0.0.1";
    }

    @Override
    public List<X509Certificate> certificates() {
        return request.certificates();
    }

    @Override
    public Duration clientTimeout() {
        return request.timeout();
    }

    @Override
    public void setHeader(String name, String value) {
        headers.put(name, List.of(value));
    }

    @Override
    public void addHeader(String name, String value) {
        headers.merge(
                name,
                List.of(value),
                (old, added) -> Stream.concat(old.stream(), added.stream()).toList());
    }

    @Override
    protected boolean isStreaming() {
        return request.streaming();
    }

    @Override
    protected void send(ByteBuffer bytes, boolean last) throws IOException {
        var open = pipe;
        if (open == null && last) {
            whole =
                    new InProcessResponse(
                            status(),
                            headers,
                            new ByteArrayInputStream(bytes.array(), 0, bytes.limit()));
            return;
        }
        if (open == null) {
            open = new ResponsePipe(this::notifyDisconnected);
            pipe = open;
            client.accept(new InProcessResponse(status(), headers, open));
        }
        open.write(Arrays.copyOf(bytes.array(), bytes.limit()));
        if (last) {
            open.end(null);
        }
    }

    /**
     * Hands over a complete response only now, so that the client's code runs outside the chain.
     */
    void complete() throws IOException {
        out().close();
        if (whole != null) {
            client.accept(whole);
        }
    }

    /** Fails the client's reads, unless the response is complete. */
    void abort() {
        var open = pipe;
        if (open != null) {
            open.end(new IOException("the API server aborted the response"));
        }
    }

    @Override
    protected void onWatch(ApiResponse.Frames source) {
        events = source;
    }

    boolean isOpenWatch() {
        return events != null && pipe != null && !isClosed();
    }

    boolean isClosed() {
        var open = pipe;
        return open != null && open.isClosed();
    }

    /** Checks the source first, because events move from there to the reader. */
    boolean isIdle() {
        var source = events;
        var open = pipe;
        return isClosed()
                || (source != null
                        && open != null
                        && source.isCaughtUp()
                        && open.hasBlockedReader());
    }

    void disconnect() {
        var open = pipe;
        if (open != null) {
            open.close();
        }
        notifyDisconnected();
    }

    private synchronized void notifyDisconnected() {
        disconnected = true;
        if (onDisconnect != null) {
            onDisconnect.run();
        }
    }

    @Override
    public Subscription onDisconnect(Runnable action) {
        setOnDisconnect(action);
        return () -> setOnDisconnect(null);
    }

    private synchronized void setOnDisconnect(@Nullable Runnable action) {
        onDisconnect = action;
        if (disconnected) {
            notifyDisconnected();
        }
    }

    @Override
    public void upgradeToWebSocket(
            @Nullable String protocol, WebSocketWriter writer, Runnable ended) {
        ended.run();
        throw ApiException.badRequest("in-process clients cannot use WebSocket");
    }
}
