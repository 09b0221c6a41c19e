package dev.kaptan.network.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;

/** Builds the responses that the proxy sends without asking a Pod. */
final class DirectResponses {

    private DirectResponses() {}

    static FullHttpResponse of(RoutingDecision.Redirect redirect) {
        var response = response(redirect.status(), Unpooled.EMPTY_BUFFER, 0);
        response.headers().set("Location", redirect.location());
        ProxyHeaders.change(response.headers(), redirect.responseHeaders());
        return response;
    }

    static FullHttpResponse of(RoutingDecision.Reject reject, HttpMethod method) {
        var text =
                (HttpResponseStatus.valueOf(reject.status()) + ": " + reject.message() + "\n")
                        .getBytes(UTF_8);
        var body =
                method.equals(HttpMethod.HEAD)
                        ? Unpooled.EMPTY_BUFFER
                        : Unpooled.wrappedBuffer(text);
        var response = response(reject.status(), body, text.length);
        response.headers()
                .set("Content-Type", "text/plain; charset=utf-8")
                .set("X-Content-Type-Options", "nosniff");
        ProxyHeaders.change(response.headers(), headers -> reject.headers().forEach(headers::set));
        return response;
    }

    static FullHttpResponse noContent() {
        return new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.NO_CONTENT);
    }

    /** Returns an informational (1xx) response. */
    static FullHttpResponse interim(HttpResponseStatus status, HttpHeaders headers) {
        return new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                status,
                Unpooled.EMPTY_BUFFER,
                headers,
                EmptyHttpHeaders.INSTANCE);
    }

    private static FullHttpResponse response(int status, ByteBuf body, int length) {
        var response =
                new DefaultFullHttpResponse(
                        HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), body);
        response.headers().setInt(ProxyHeaders.CONTENT_LENGTH, length);
        return response;
    }
}
