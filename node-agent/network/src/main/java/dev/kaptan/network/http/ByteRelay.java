package dev.kaptan.network.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.HttpObjectDecoder;
import io.netty.handler.codec.http.HttpObjectEncoder;

import java.util.concurrent.TimeUnit;

/**
 * Relays bytes between two connections: those of a stream, or those that have left HTTP for
 * WebSocket.
 */
final class ByteRelay extends ChannelInboundHandlerAdapter {

    /** How long one side may take to read what the other sent before it closed. */
    private static final int DRAIN_SECONDS = 60;

    private final Channel peer;

    private ByteRelay(Channel peer) {
        this.peer = peer;
    }

    /** Adds the relay to one side of a stream, whose directions end separately. */
    static void install(Channel channel, Channel peer) {
        channel.pipeline().addLast(new ByteRelay(peer));
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    }

    /** Replaces the HTTP handlers of two connections. */
    static void join(Channel client, Channel backend) {
        replaceHandler(client, backend);
        replaceHandler(backend, client);
        // A removed decoder passes on the bytes that it still holds, so both encoders go first.
        client.pipeline().remove(HttpObjectDecoder.class);
        backend.pipeline().remove(HttpObjectDecoder.class);
        client.flush();
        backend.flush();
    }

    private static void replaceHandler(Channel channel, Channel peer) {
        var pipeline = channel.pipeline();
        pipeline.replace(pipeline.last(), null, new ByteRelay(peer));
        pipeline.remove(HttpObjectEncoder.class);
        channel.config().setAutoClose(true).setAutoRead(true);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object bytes) {
        ProxyChannels.write(peer, bytes);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        peer.flush();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        peer.config().setAutoRead(ctx.channel().isWritable());
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            ProxyChannels.whenDone(
                    peer.writeAndFlush(Unpooled.EMPTY_BUFFER),
                    () -> passEnd((DuplexChannel) ctx.channel()));
        }
    }

    private void passEnd(DuplexChannel ended) {
        ProxyChannels.whenDone(
                ((DuplexChannel) peer).shutdownOutput(),
                () -> {
                    if (ended.isOutputShutdown()) {
                        ProxyChannels.close(ended);
                    }
                });
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        var limit = new Alarm(peer.eventLoop(), () -> ProxyChannels.close(peer));
        limit.ringWithin(TimeUnit.SECONDS.toNanos(DRAIN_SECONDS));
        ProxyChannels.whenDone(
                peer.writeAndFlush(Unpooled.EMPTY_BUFFER),
                () -> {
                    limit.cancel();
                    ProxyChannels.close(peer);
                });
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        ProxyChannels.close(ctx.channel(), cause);
    }
}
