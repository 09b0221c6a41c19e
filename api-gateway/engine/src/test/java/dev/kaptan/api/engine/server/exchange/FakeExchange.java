package dev.kaptan.api.engine.server.exchange;

import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Flow.Subscription;
import java.util.stream.Stream;

/** A request with given headers. It records what the response sends. */
public final class FakeExchange extends Exchange {

    public final List<String> sent = new ArrayList<>();
    InputStream body = InputStream.nullInputStream();
    boolean abandoned;
    private final String address;
    private final Map<String, String> headers;

    public FakeExchange(String address, Map<String, String> headers) {
        this("GET", "/api", address, headers);
    }

    public FakeExchange(String method, String path, String address, Map<String, String> headers) {
        super(method, path, null);
        this.address = address;
        this.headers = headers;
    }

    @Override
    public String header(String name) {
        return headers.get(name);
    }

    @Override
    public List<String> headers(String name) {
        return Stream.ofNullable(header(name)).toList();
    }

    @Override
    public Collection<String> headerNames() {
        return headers.keySet();
    }

    @Override
    public long contentLength() {
        return -1;
    }

    @Override
    public InputStream in() {
        return body;
    }

    @Override
    public void abandonBody() {
        abandoned = true;
    }

    @Override
    public String remoteAddress() {
        return address;
    }

    @Override
    public List<X509Certificate> certificates() {
        return List.of();
    }

    @Override
    public void setHeader(String name, String value) {}

    @Override
    public void addHeader(String name, String value) {}

    @Override
    protected void send(ByteBuffer bytes, boolean last) {
        sent.add(StandardCharsets.UTF_8.decode(bytes).toString());
    }

    @Override
    public Subscription onDisconnect(Runnable action) {
        return () -> {};
    }

    @Override
    public void upgradeToWebSocket(String protocol, WebSocketWriter writer, Runnable ended) {
        throw new UnsupportedOperationException();
    }
}
