package dev.kaptan.state.http;

import dev.kaptan.service.http.ConnectionBudget;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;

import org.jspecify.annotations.Nullable;

import javax.net.ssl.SSLSession;

/**
 * Adds the handlers for gRPC or for HTTP/1.1 to a connection's pipeline, once its protocol is
 * known.
 *
 * @param grpc the HTTP/2 handler; unused if the connection speaks HTTP/1.1
 */
record ProtocolPipelineConfigurer(
        GrpcHttp2ConnectionHandler grpc, EndpointExecutor endpointExecutor) {

    static final int MAX_LINE_BYTES = 4096;
    static final int MAX_HEADER_BYTES = 8192;
    static final int MAX_BODY_BYTES = 4096;

    /** Counts a new connection against the budget, which closes it unless it has reached gRPC. */
    @SuppressWarnings("FutureReturnValueIgnored") // nothing can be done if closing fails
    void count(Channel channel) {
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
    }

    /**
     * Installs gRPC's HTTP/2 handler as grpc-netty does, plus a frame listener that intercepts
     * non-gRPC requests.
     */
    void configureHttp2(ChannelHandlerContext context, @Nullable SSLSession session) {
        context.pipeline().addAfter(context.name(), null, grpc);
        grpc.decoder()
                .frameListener(
                        new Http2RequestListener(
                                grpc.decoder().frameListener(), grpc, endpointExecutor));
        grpc.handleProtocolNegotiationCompleted(attributes(context, session), null);
    }

    void configureHttp1(ChannelHandlerContext context) {
        var limits =
                new HttpDecoderConfig()
                        .setMaxInitialLineLength(MAX_LINE_BYTES)
                        .setMaxHeaderSize(MAX_HEADER_BYTES);
        var pipeline = context.pipeline();
        pipeline.addAfter(context.name(), null, new Http1Handler(endpointExecutor));
        pipeline.addAfter(context.name(), null, new HttpObjectAggregator(MAX_BODY_BYTES, true));
        pipeline.addAfter(context.name(), null, new HttpServerCodec(limits));
    }

    private static Attributes attributes(
            ChannelHandlerContext context, @Nullable SSLSession session) {
        var attributes =
                Attributes.newBuilder()
                        .set(Grpc.TRANSPORT_ATTR_LOCAL_ADDR, context.channel().localAddress())
                        .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, context.channel().remoteAddress());
        if (session != null) {
            attributes.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session);
        }
        return attributes.build();
    }
}
