package dev.kaptan.state.http;

import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalProtocolNegotiator;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.util.AsciiString;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.Executor;

/**
 * Serves gRPC and plain HTTP on one port. grpc-netty has no public API for this; {@code
 * docs/adr/0013} lists the internals that this class uses.
 */
public final class SharedPortProtocolNegotiator
        implements InternalProtocolNegotiator.ProtocolNegotiator {

    private final @Nullable SslContext tls;
    private final Executor executor;
    private final EndpointExecutor endpointExecutor;

    /**
     * Creates a negotiator.
     *
     * @param tls the server's TLS context, or null for plaintext
     * @param executor runs HTTP endpoints and TLS handshake tasks outside the event loop
     */
    public SharedPortProtocolNegotiator(
            @Nullable SslContext tls, EndpointHandler endpointHandler, Executor executor) {
        this.tls = tls;
        this.executor = executor;
        this.endpointExecutor = new EndpointExecutor(endpointHandler, executor);
    }

    @Override
    public AsciiString scheme() {
        return AsciiString.of(tls == null ? "http" : "https");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        var routes = new ProtocolPipelineConfigurer(grpc, endpointExecutor);
        return tls == null
                ? new PlaintextProtocolDetector(routes)
                : new AlpnProtocolDetector(routes, tls, executor);
    }

    @Override
    public void close() {}
}
