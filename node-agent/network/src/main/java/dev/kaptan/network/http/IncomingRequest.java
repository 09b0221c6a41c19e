package dev.kaptan.network.http;

import dev.kaptan.linux.Rootless;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;

/**
 * The head of a client's request, as routers see it in HTTP/1.1 and HTTP/2 alike.
 *
 * @param host the lowercase host without a port
 * @param path the path as the client wrote it, except that bytes outside ASCII are percent-encoded;
 *     it has no dot segments
 * @param query what follows the first question mark, in the same form, or null if there is none
 * @param headers the client's headers, which a router must not change
 * @param secure whether the request arrived over TLS
 * @param client the address that the connection came from
 */
public record IncomingRequest(
        String method,
        String host,
        String path,
        @Nullable String query,
        HttpHeaders headers,
        boolean secure,
        InetAddress client) {

    private static final int MAX_PARAMETERS = 1024;

    /**
     * Returns the port at which the client reaches another port of this proxy. It differs for a
     * client on the host of a cluster without root, where low ports are published higher.
     *
     * @param listener the port that has received this request
     */
    public int reachablePort(int listener, int other) {
        return headers.get(HttpHeaderNames.HOST, "")
                        .endsWith(":" + (listener + Rootless.PORT_OFFSET))
                ? Rootless.publishedPort(other)
                : other;
    }

    /** Returns the path and the query. */
    public String target() {
        return query == null ? path : path + "?" + query;
    }

    /**
     * Returns the first decoded value of a query parameter, or null if there is none or the query
     * cannot be decoded.
     */
    public @Nullable String parameter(String name) {
        try {
            var values =
                    QueryStringDecoder.builder()
                            .hasPath(false)
                            .maxParams(MAX_PARAMETERS)
                            .semicolonIsNormalChar(true)
                            .build(query == null ? "" : query)
                            .parameters()
                            .get(name);
            return values == null ? null : values.getFirst();
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    /** Returns the value of the first cookie of a name, or null if there is none. */
    public @Nullable String cookie(String name) {
        return headers.getAll(HttpHeaderNames.COOKIE).stream()
                .flatMap(header -> ServerCookieDecoder.LAX.decodeAll(header).stream())
                .filter(cookie -> cookie.name().equals(name))
                .map(cookie -> cookie.value())
                .findFirst()
                .orElse(null);
    }
}
