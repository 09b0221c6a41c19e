package dev.kaptan.network.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.util.ReferenceCountUtil;

import org.jspecify.annotations.Nullable;

import java.io.EOFException;
import java.net.ProtocolException;

/**
 * The Pod's side of the proxy: an HTTP/2 stream, or in its subclass an HTTP/1.1 connection. It
 * reports to one {@link BackendListener} at a time.
 */
class BackendHandler extends ChannelInboundHandlerAdapter {

    private final Channel channel;
    private @Nullable BackendListener user;

    BackendHandler(Channel channel) {
        this.channel = channel;
    }

    final Channel channel() {
        return channel;
    }

    /** Writes a request head without flushing. */
    void send(HttpRequest head, BackendListener sender) {
        user = sender;
        ProxyChannels.write(channel, head);
    }

    /**
     * Ends the reports to the current request.
     *
     * @param reusable whether both request and response were complete
     */
    final void release(boolean reusable) {
        user = null;
        if (!reusable || !keep()) {
            ProxyChannels.close(channel);
        }
    }

    /** Keeps the channel for another request if possible, and returns whether it did. */
    boolean keep() {
        return false;
    }

    @Override
    public final void channelRead(ChannelHandlerContext ctx, Object message) {
        if (user != null && message instanceof HttpObject part) {
            user.onResponsePart(part);
        } else {
            ReferenceCountUtil.release(message);
            exceptionCaught(ctx, new ProtocolException("the Pod sent data without a request"));
        }
    }

    @Override
    public final void channelReadComplete(ChannelHandlerContext ctx) {
        if (user != null) {
            user.onBackendReadComplete();
        }
    }

    @Override
    public final void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (user != null) {
            user.onBackendWritabilityChanged();
        }
    }

    @Override
    public final void channelInactive(ChannelHandlerContext ctx) {
        if (user != null) {
            user.onBackendFailure(new EOFException("the Pod closed the connection"));
        }
    }

    @Override
    public final void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (user == null) {
            ProxyChannels.close(channel, cause);
        } else if (!isOnlyOutputClosed()) {
            user.onBackendFailure(cause);
        }
    }

    /** A Pod that refuses an upload may stop reading, and its response must still be read. */
    private boolean isOnlyOutputClosed() {
        return channel instanceof DuplexChannel socket
                && socket.isActive()
                && socket.isOutputShutdown();
    }
}
