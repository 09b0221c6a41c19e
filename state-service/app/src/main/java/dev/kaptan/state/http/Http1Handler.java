package dev.kaptan.state.http;

import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Serves one HTTP/1.1 request and closes the connection, so a slow client cannot hold it beyond the
 * request and response timeouts.
 */
final class Http1Handler extends SimpleChannelInboundHandler<FullHttpRequest> {

    static final long REQUEST_TIMEOUT_SECONDS = 10;
    static final long RESPONSE_TIMEOUT_SECONDS = 30;

    private final EndpointExecutor endpointExecutor;
    private @Nullable Future<?> deadline;
    private boolean requestReceived;

    Http1Handler(EndpointExecutor endpointExecutor) {
        this.endpointExecutor = endpointExecutor;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        scheduleClose(REQUEST_TIMEOUT_SECONDS, context);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        cancelDeadline();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        if (requestReceived) {
            return;
        }
        requestReceived = true;
        scheduleClose(RESPONSE_TIMEOUT_SECONDS, context);
        boolean head = request.method().equals(HttpMethod.HEAD);
        if (request.decoderResult().isFailure()) {
            write(context, rejection(request.decoderResult().cause()), head);
            return;
        }
        endpointExecutor.execute(
                request.method().name(),
                request.uri(),
                endpointResponse ->
                        context.executor().execute(() -> write(context, endpointResponse, head)));
    }

    private static EndpointResponse rejection(Throwable cause) {
        return cause instanceof TooLongFrameException
                ? EndpointResponse.TOO_LARGE
                : EndpointResponse.BAD_REQUEST;
    }

    private static void write(
            ChannelHandlerContext context, EndpointResponse endpointResponse, boolean head) {
        var content = endpointResponse.bytes();
        int length = content.readableBytes();
        var response =
                new DefaultFullHttpResponse(
                        HttpVersion.HTTP_1_1,
                        HttpResponseStatus.valueOf(endpointResponse.status()),
                        head ? content.clear() : content);
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, endpointResponse.type())
                .set(HttpHeaderNames.CONTENT_LENGTH, length)
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        if (endpointResponse.status() == EndpointResponse.METHOD_NOT_ALLOWED.status()) {
            response.headers().set(HttpHeaderNames.ALLOW, HttpMethod.GET);
        }
        context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }

    private void scheduleClose(long seconds, ChannelHandlerContext context) {
        cancelDeadline();
        deadline = context.executor().schedule(() -> context.close(), seconds, TimeUnit.SECONDS);
    }

    private void cancelDeadline() {
        if (deadline != null) {
            deadline.cancel(false);
        }
    }
}
