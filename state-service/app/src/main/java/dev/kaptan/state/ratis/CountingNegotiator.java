package dev.kaptan.state.ratis;

import dev.kaptan.service.http.ConnectionBudget;

import org.apache.ratis.thirdparty.io.grpc.netty.GrpcHttp2ConnectionHandler;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;

/**
 * Counts the peer port's connections against the {@link ConnectionBudget}, which closes only those
 * that have not finished the TLS handshake. Ratis has its own copy of gRPC and Netty.
 */
record CountingNegotiator(ProtocolNegotiator tls) implements ProtocolNegotiator {

    @Override
    public AsciiString scheme() {
        return tls.scheme();
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // nothing can be done if closing fails
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void handlerAdded(ChannelHandlerContext context) {
                var channel = context.channel();
                var account =
                        ConnectionBudget.PROCESS.open(
                                channel.localAddress(),
                                channel.remoteAddress(),
                                ConnectionBudget.CONNECTION_BYTES,
                                () -> {
                                    if (channel.pipeline().context(grpc) == null) {
                                        channel.close();
                                    }
                                });
                channel.closeFuture().addListener(_ -> account.close());
                context.pipeline().replace(this, null, tls.newHandler(grpc));
            }
        };
    }

    @Override
    public void close() {
        tls.close();
    }
}
