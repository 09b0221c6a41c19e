package dev.kaptan.state.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;

/**
 * Serves HTTP/2 requests whose content type is not gRPC. The protocol alone does not identify gRPC
 * clients, because curl and Prometheus also use HTTP/2 over TLS.
 */
final class Http2RequestListener extends Http2FrameListenerDecorator {

    private static final AsciiString GRPC = AsciiString.of("application/grpc");

    private final Http2ConnectionHandler connection;
    private final EndpointExecutor endpointExecutor;

    Http2RequestListener(
            Http2FrameListener grpc,
            Http2ConnectionHandler connection,
            EndpointExecutor endpointExecutor) {
        super(grpc);
        this.connection = connection;
        this.endpointExecutor = endpointExecutor;
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int stream,
            Http2Headers headers,
            int padding,
            boolean end)
            throws Http2Exception {
        if (isGrpc(headers)) {
            super.onHeadersRead(context, stream, headers, padding, end);
        } else {
            respond(context, stream, headers, end);
        }
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int stream,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean end)
            throws Http2Exception {
        if (isGrpc(headers)) {
            super.onHeadersRead(
                    context, stream, headers, dependency, weight, exclusive, padding, end);
        } else {
            respond(context, stream, headers, end);
        }
    }

    /**
     * Returns true for a gRPC request, and for trailers and malformed headers, which gRPC also
     * handles.
     */
    private static boolean isGrpc(Http2Headers headers) {
        var type = headers.get(HttpHeaderNames.CONTENT_TYPE);
        return headers.method() == null
                || headers.path() == null
                || type != null && AsciiString.of(type).startsWith(GRPC);
    }

    private void respond(
            ChannelHandlerContext context, int stream, Http2Headers request, boolean end) {
        var method = request.method().toString();
        if (!end) {
            write(context, stream, EndpointResponse.METHOD_NOT_ALLOWED, false);
            connection.resetStream(
                    context, stream, Http2Error.NO_ERROR.code(), context.newPromise());
            connection.flush(context);
            return;
        }
        endpointExecutor.execute(
                method,
                request.path().toString(),
                endpointResponse ->
                        context.executor()
                                .execute(() ->
                                        write(
                                                context,
                                                stream,
                                                endpointResponse,
                                                HttpMethod.HEAD.name().equals(method))));
    }

    private void write(
            ChannelHandlerContext context,
            int stream,
            EndpointResponse endpointResponse,
            boolean head) {
        var content = endpointResponse.bytes();
        var headers =
                new DefaultHttp2Headers()
                        .status(String.valueOf(endpointResponse.status()))
                        .set(HttpHeaderNames.CONTENT_TYPE, endpointResponse.type())
                        .setInt(HttpHeaderNames.CONTENT_LENGTH, content.readableBytes());
        if (endpointResponse.status() == EndpointResponse.METHOD_NOT_ALLOWED.status()) {
            headers.set(HttpHeaderNames.ALLOW, HttpMethod.GET.name());
        }
        var encoder = connection.encoder();
        encoder.writeHeaders(context, stream, headers, 0, head, context.newPromise());
        if (head) {
            content.release();
        } else {
            encoder.writeData(context, stream, content, 0, true, context.newPromise());
        }
        connection.flush(context);
    }
}
