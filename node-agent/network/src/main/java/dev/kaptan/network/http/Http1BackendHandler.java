package dev.kaptan.network.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestEncoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.ssl.SslCloseCompletionEvent;

import java.util.function.Predicate;

/** An HTTP/1.1 connection to a Pod, which returns to its pool between requests. */
final class Http1BackendHandler extends BackendHandler {

    private final ResponseDecoder decoder = new ResponseDecoder();
    private final Predicate<Http1BackendHandler> pool;
    private boolean headRequest;
    private long idleSince;

    private Http1BackendHandler(Channel channel, Predicate<Http1BackendHandler> pool) {
        super(channel);
        this.pool = pool;
    }

    /**
     * Sets a connection up for HTTP/1.1.
     *
     * @param pool offers the connection to its pool
     */
    static Http1BackendHandler install(Channel channel, Predicate<Http1BackendHandler> pool) {
        var handler = new Http1BackendHandler(channel, pool);
        channel.config().setAutoClose(false); // a failed write must not discard the response
        channel.pipeline().addLast(handler.decoder, new RequestEncoder(), handler);
        return handler;
    }

    /** Writes the target byte for byte, which the superclass would encode as UTF-8 again. */
    private static final class RequestEncoder extends HttpRequestEncoder {
        @Override
        protected void encodeInitialLine(ByteBuf out, HttpRequest request) {
            var line = request.method().name() + " " + request.uri() + " HTTP/1.1\r\n";
            out.writeBytes(line.getBytes(ISO_8859_1));
        }
    }

    private final class ResponseDecoder extends HttpResponseDecoder {
        ResponseDecoder() {
            // Like nginx, accepts lines that end without a carriage return from a Pod.
            super(ProxyChannels.decoderConfig().setStrictLineParsing(false));
        }

        /** The superclass expects a body after some responses with status 101. */
        @Override
        protected boolean isContentAlwaysEmpty(HttpMessage response) {
            return headRequest
                    || ((HttpResponse) response).status().codeClass()
                            == HttpStatusClass.INFORMATIONAL
                    || super.isContentAlwaysEmpty(response);
        }

        boolean holdsBytes() {
            return actualReadableBytes() > 0;
        }
    }

    @Override
    void send(HttpRequest head, BackendListener sender) {
        headRequest = head.method().equals(HttpMethod.HEAD);
        super.send(head, sender);
    }

    /** Bytes after a response would be taken for the response to another client. */
    @Override
    boolean keep() {
        var socket = (DuplexChannel) channel();
        if (!socket.isActive() || socket.isOutputShutdown() || decoder.holdsBytes()) {
            return false;
        }
        idleSince = System.nanoTime();
        socket.config().setAutoRead(true);
        return pool.test(this);
    }

    /**
     * A Pod may end a response without a length by closing TLS, and wait for the proxy to close
     * TCP.
     */
    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof SslCloseCompletionEvent) {
            ProxyChannels.close(channel());
        }
    }

    long idleSince() {
        return idleSince;
    }
}
