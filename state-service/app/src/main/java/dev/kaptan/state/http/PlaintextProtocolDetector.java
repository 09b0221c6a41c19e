package dev.kaptan.state.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.Http2CodecUtil;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Detects HTTP/2 by its preface (RFC 9113, section 3.4). Closes connections that stay silent for
 * too long.
 */
final class PlaintextProtocolDetector extends ByteToMessageDecoder {

    /** How long a new connection may stay silent; equal to Netty's TLS handshake timeout. */
    static final long TIMEOUT_SECONDS = 10;

    private static final ByteBuf PREFACE = Http2CodecUtil.connectionPrefaceBuf();

    private final ProtocolPipelineConfigurer routes;
    private @Nullable Future<?> deadline;

    PlaintextProtocolDetector(ProtocolPipelineConfigurer routes) {
        this.routes = routes;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        routes.count(context.channel());
        deadline =
                context.executor()
                        .schedule(() -> context.close(), TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
        if (deadline != null) {
            deadline.cancel(false);
        }
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        int seen = Math.min(in.readableBytes(), PREFACE.readableBytes());
        if (in.slice(in.readerIndex(), seen).equals(PREFACE.slice(0, seen))) {
            if (seen == PREFACE.readableBytes()) {
                routes.configureHttp2(context, null);
                context.pipeline().remove(this);
            }
            return;
        }
        if (canStartHttpMethod(in.getByte(in.readerIndex()))) {
            routes.configureHttp1(context);
            context.pipeline().remove(this);
        } else {
            in.skipBytes(in.readableBytes());
            context.close();
        }
    }

    /**
     * Returns whether an HTTP method can start with this byte. This rejects other protocols, such
     * as TLS, without waiting for a whole request line.
     */
    private static boolean canStartHttpMethod(byte first) {
        return first >= 'A' && first <= 'Z';
    }
}
