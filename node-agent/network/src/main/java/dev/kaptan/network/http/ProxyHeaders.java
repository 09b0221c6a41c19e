package dev.kaptan.network.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.AsciiString;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Edits the only headers that the proxy does not pass on: hop-by-hop and forwarding headers. */
final class ProxyHeaders {

    // Netty's constants are in lowercase, which some HTTP/1.1 peers do not recognize.
    static final AsciiString HOST = AsciiString.cached("Host");
    static final AsciiString CONNECTION = AsciiString.cached("Connection");
    static final AsciiString UPGRADE = AsciiString.cached("Upgrade");
    static final AsciiString CONTENT_LENGTH = AsciiString.cached("Content-Length");
    static final AsciiString TRANSFER_ENCODING = AsciiString.cached("Transfer-Encoding");

    private static final AsciiString FORWARDED_FOR = AsciiString.cached("X-Forwarded-For");
    private static final AsciiString FORWARDED_HOST = AsciiString.cached("X-Forwarded-Host");
    private static final AsciiString FORWARDED_PROTO = AsciiString.cached("X-Forwarded-Proto");
    private static final AsciiString FORWARDED_PORT = AsciiString.cached("X-Forwarded-Port");
    private static final AsciiString REAL_IP = AsciiString.cached("X-Real-IP");
    private static final AsciiString FORWARDED = AsciiString.cached("Forwarded");

    private static final List<AsciiString> FORWARDING =
            List.of(
                    FORWARDED_FOR,
                    FORWARDED_HOST,
                    FORWARDED_PROTO,
                    FORWARDED_PORT,
                    REAL_IP,
                    FORWARDED,
                    AsciiString.cached("X-Forwarded-Scheme"),
                    AsciiString.cached("X-Scheme"),
                    AsciiString.cached("X-Original-Forwarded-For"),
                    AsciiString.cached("X-Original-Forwarded-Host"),
                    // CGI-style servers turn it into the variable HTTP_PROXY.
                    AsciiString.cached("Proxy"));

    /** RFC 9110, section 7.6.1. The proxy handles {@code Expect} itself, as nginx does. */
    private static final AsciiString[] HOP_BY_HOP = {
        CONNECTION,
        UPGRADE,
        TRANSFER_ENCODING,
        AsciiString.cached("Keep-Alive"),
        AsciiString.cached("Proxy-Connection"),
        HttpHeaderNames.PROXY_AUTHENTICATE,
        HttpHeaderNames.PROXY_AUTHORIZATION,
        HttpHeaderNames.TE,
        HttpHeaderNames.EXPECT
    };

    /** Upgrades to these protocols would carry further requests past the router. */
    private static final Pattern HTTP_UPGRADE =
            Pattern.compile("(?:^|[\\s,])(?:h2|http|tls)", Pattern.CASE_INSENSITIVE);

    private ProxyHeaders() {}

    /**
     * Turns a client's headers into those for the Pod. What the client sent in the forwarding
     * headers is not trusted.
     */
    static void forwardRequest(
            HttpHeaders headers, ClientHandler client, Consumer<HttpHeaders> routeChanges) {
        var host = headers.get(HOST);
        boolean secure = client.context.secure();
        boolean chunked = headers.contains(TRANSFER_ENCODING);
        boolean acceptsTrailers =
                headers.containsValue(HttpHeaderNames.TE, HttpHeaderValues.TRAILERS, true);
        removeNominated(headers);
        removeForwarding(headers);
        headers.add(FORWARDED_FOR, client.addressText())
                .add(FORWARDED_HOST, host)
                .add(FORWARDED_PROTO, secure ? "https" : "http")
                .add(FORWARDED_PORT, port(host, secure))
                .add(REAL_IP, client.addressText());
        change(headers, routeChanges);
        if (!headers.contains(HOST)) {
            headers.set(HOST, host);
        }
        if (chunked) {
            headers.set(TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        }
        if (acceptsTrailers) { // gRPC servers require it
            headers.set(HttpHeaderNames.TE, HttpHeaderValues.TRAILERS);
        }
    }

    /** Turns a Pod's headers into those for the client. */
    static void forwardResponse(HttpHeaders headers, Consumer<HttpHeaders> routeChanges) {
        removeNominated(headers);
        change(headers, routeChanges);
    }

    /**
     * Returns whether a final response has a body, if only an empty one (RFC 9112, section 6.3).
     */
    static boolean mayHaveBody(HttpMethod method, HttpResponse head) {
        return !method.equals(HttpMethod.HEAD)
                && head.status().code() >= HttpResponseStatus.OK.code()
                && head.status().code() != HttpResponseStatus.NO_CONTENT.code()
                && head.status().code() != HttpResponseStatus.NOT_MODIFIED.code();
    }

    static void forwardTrailers(HttpHeaders trailers) {
        if (!trailers.isEmpty()) {
            removeForwarding(trailers);
            removeHopByHop(trailers);
        }
    }

    /** Applies a route's changes, except to the headers that delimit the message. */
    static void change(HttpHeaders headers, Consumer<HttpHeaders> routeChanges) {
        var length = headers.getAll(CONTENT_LENGTH);
        routeChanges.accept(headers);
        removeHopByHop(headers);
        if (!length.equals(headers.getAll(CONTENT_LENGTH))) {
            headers.set(CONTENT_LENGTH, length);
        }
    }

    private static void removeHopByHop(HttpHeaders headers) {
        for (var name : HOP_BY_HOP) {
            headers.remove(name);
        }
    }

    /** Removes the headers that {@code Connection} names. */
    private static void removeNominated(HttpHeaders headers) {
        for (var value : headers.getAll(CONNECTION)) {
            for (var name : value.split(",", -1)) {
                if (!CONTENT_LENGTH.contentEqualsIgnoreCase(name.strip())) {
                    headers.remove(name.strip());
                }
            }
        }
    }

    /** Also removes the spellings with underscores, which CGI-style servers do not tell apart. */
    private static void removeForwarding(HttpHeaders headers) {
        FORWARDING.forEach(headers::remove);
        for (var names = headers.iteratorCharSequence(); names.hasNext(); ) {
            if (AsciiString.indexOf(names.next().getKey(), '_', 0) >= 0) {
                headers.names().stream()
                        .filter(ProxyHeaders::imitatesForwarding)
                        .toList()
                        .forEach(headers::remove);
                return;
            }
        }
    }

    private static boolean imitatesForwarding(String name) {
        var hyphenated = name.replace('_', '-');
        return FORWARDING.stream().anyMatch(each -> each.contentEqualsIgnoreCase(hyphenated));
    }

    private static String port(String authority, boolean secure) {
        int colon = authority.lastIndexOf(':');
        if (colon > authority.lastIndexOf(']') && colon < authority.length() - 1) {
            return authority.substring(colon + 1);
        }
        return secure ? "443" : "80";
    }

    /**
     * Returns the protocol that a request asks to switch to, or null if the proxy will not switch.
     */
    static @Nullable String upgradeProtocol(HttpRequest request) {
        var protocol = request.headers().get(UPGRADE);
        return protocol != null
                        && request.protocolVersion().equals(HttpVersion.HTTP_1_1)
                        && request.headers().containsValue(CONNECTION, UPGRADE, true)
                        && !HTTP_UPGRADE.matcher(protocol).find()
                ? protocol
                : null;
    }
}
