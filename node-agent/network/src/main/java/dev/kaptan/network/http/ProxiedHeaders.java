package dev.kaptan.network.http;

import dev.kaptan.service.proxy.HopByHopHeaders;

import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;

/** The headers that are passed on. */
final class ProxiedHeaders {

    private ProxiedHeaders() {}

    /**
     * Adds the client's headers, and says who the client is: nobody is trusted to say it itself.
     */
    static void ofRequest(Request request, HttpFields.Mutable headers, RoutingDecision.Forward way) {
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
        way.request().accept(headers);
    }

    static void copy(HttpFields from, HttpFields.Mutable to) {
        var ofConnection = HopByHopHeaders.of(from.getValuesList(HttpHeader.CONNECTION).stream());
        for (HttpField field : from) {
            if (!ofConnection.contains(field.getLowerCaseName())) {
                to.add(field);
            }
        }
    }

    /** The protocol that the client wants to go on with; empty for a plain request. */
    static String upgrade(Request request) {
        var headers = request.getHeaders();
        var protocol = headers.get(HttpHeader.UPGRADE);
        boolean wanted =
                headers.getCSV(HttpHeader.CONNECTION, false).stream()
                        .anyMatch("upgrade"::equalsIgnoreCase);
        return protocol != null && wanted ? protocol : "";
    }
}
