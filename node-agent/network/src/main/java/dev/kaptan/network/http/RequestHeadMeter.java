package dev.kaptan.network.http;

import dev.kaptan.service.http.ConnectionBudget;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

import org.jspecify.annotations.Nullable;

/**
 * Counts a client's unfinished handshake or request head against the {@link ConnectionBudget}. The
 * {@link ChannelBudget} counts the connection itself. Confined to the connection's event loop.
 */
final class RequestHeadMeter extends ChannelInboundHandlerAdapter {

    private final ConnectionBudget.Account account;
    private ConnectionBudget.@Nullable OpenRequest request;
    private boolean headEnded;

    RequestHeadMeter(Channel connection) {
        account =
                ConnectionBudget.PROCESS.open(
                        connection.localAddress(),
                        connection.remoteAddress(),
                        0,
                        () -> ProxyChannels.close(connection));
        ProxyChannels.whenDone(connection.closeFuture(), account::close);
    }

    /** Stops counting while a connection has a request in progress, or resumes it. */
    static void setBusy(Channel connection, boolean busy) {
        var meter = connection.pipeline().get(RequestHeadMeter.class);
        if (meter != null) {
            meter.setBusy(busy);
        }
    }

    private void setBusy(boolean busy) {
        if (busy && request == null) {
            request = account.onRequest(0);
            request.markAuthenticated();
            headEnded = true;
        } else if (!busy && request != null) {
            request.end();
            request = null;
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        int bytes =
                request == null && message instanceof ByteBuf buffer ? buffer.readableBytes() : 0;
        headEnded = false;
        ctx.fireChannelRead(message);
        if (bytes > 0 && !headEnded) { // otherwise, most of them may be the body
            account.onReceived(bytes);
        }
    }
}
