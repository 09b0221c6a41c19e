package dev.kaptan.network.http;

import dev.kaptan.service.proxy.HopByHopHeaders;

import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;

/** Selects the headers that the proxy forwards. */
final class ProxyHeaderCopier {

    private ProxyHeaderCopier() {}

    /**
     * Copies the request headers and sets the forwarding headers, such as X-Forwarded-For. Values
     * that the client sent for those are not trusted.
     */
    static void copyRequestHeaders(
            Request request, HttpFields.Mutable headers, RoutingDecision.Forward forward) {
        copy(request.getHeaders(), headers);
        var host = Request.getServerName(request);
        int port = Request.getServerPort(request);
        boolean secure = request.isSecure();
        var client = Request.getRemoteAddr(request);
        if (!headers.contains(HttpHeader.HOST)) {
            headers.put(HttpHeader.HOST, host);
        }
        headers.remove(HttpHeader.FORWARDED);
        headers.put(HttpHeader.X_FORWARDED_FOR, client);
        headers.put(HttpHeader.X_FORWARDED_HOST, String.valueOf(headers.get(HttpHeader.HOST)));
        headers.put(HttpHeader.X_FORWARDED_PROTO, secure ? "https" : "http");
        headers.put(HttpHeader.X_FORWARDED_PORT, Integer.toString(port));
        headers.put("X-Real-IP", client);
        forward.requestHeaders().accept(headers);
    }

    static void copy(HttpFields from, HttpFields.Mutable to) {
        var ofConnection = HopByHopHeaders.of(from.getValuesList(HttpHeader.CONNECTION).stream());
        for (HttpField field : from) {
            if (!ofConnection.contains(field.getLowerCaseName())) {
                to.add(field);
            }
        }
    }

    /**
     * Returns the protocol that the client asks to upgrade to, or an empty string for a plain
     * request.
     */
    static String upgradeProtocol(Request request) {
        var headers = request.getHeaders();
        var protocol = headers.get(HttpHeader.UPGRADE);
        boolean desired =
                headers.getCSV(HttpHeader.CONNECTION, false).stream()
                        .anyMatch("upgrade"::equalsIgnoreCase);
        return protocol != null && desired ? protocol : "";
    }
}
