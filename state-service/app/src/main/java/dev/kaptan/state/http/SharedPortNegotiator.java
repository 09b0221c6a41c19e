package dev.kaptan.state.http;

import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalProtocolNegotiator;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.util.AsciiString;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.Executor;

/**
 * Serves gRPC and pages on one port. grpc-netty has no public API for that; {@code docs/adr/0013}
 * lists the internals that this class uses.
 */
public final class SharedPortNegotiator implements InternalProtocolNegotiator.ProtocolNegotiator {

    private final @Nullable SslContext tls;
    private final Executor executor;
    private final EndpointExecutor pageExecutor;

    /**
     * @param tls null for plain text
     * @param executor runs what must not hold up the event loop: pages, handshakes' arithmetic
     */
    public SharedPortNegotiator(@Nullable SslContext tls, EndpointHandler pages, Executor executor) {
        this.tls = tls;
        this.executor = executor;
        this.pageExecutor = new EndpointExecutor(pages, executor);
    }

    @Override
    public AsciiString scheme() {
        return AsciiString.of(tls == null ? "http" : "https");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        var routes = new ProtocolPipelineConfigurer(grpc, pageExecutor);
        return tls == null ? new PlaintextProtocolDetector(routes) : new AlpnProtocolDetector(routes, tls, executor);
    }

    @Override
    public void close() {}
}
