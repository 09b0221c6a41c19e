package dev.kaptan.state.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;

import java.util.concurrent.Executor;

/**
 * Detects HTTP/2 on a TLS connection through ALPN (RFC 7301). {@link SslHandler} closes the
 * connection if the handshake fails or times out.
 */
final class AlpnProtocolDetector extends ChannelInboundHandlerAdapter {

    private final ProtocolPipelineConfigurer routes;
    private final SslContext tls;
    private final Executor executor;

    AlpnProtocolDetector(ProtocolPipelineConfigurer routes, SslContext tls, Executor executor) {
        this.routes = routes;
        this.tls = tls;
        this.executor = executor;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        routes.count(context.channel());
        var handler = tls.newHandler(context.alloc(), executor);
        context.pipeline().addBefore(context.name(), null, handler);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
            route(context, context.pipeline().get(SslHandler.class));
        }
    }

    private void route(ChannelHandlerContext context, SslHandler handler) {
        if (ApplicationProtocolNames.HTTP_2.equals(handler.applicationProtocol())) {
            routes.configureHttp2(context, handler.engine().getSession());
        } else {
            routes.configureHttp1(context);
        }
        context.pipeline().remove(this);
    }
}
