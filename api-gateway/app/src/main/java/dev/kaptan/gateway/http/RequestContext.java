package dev.kaptan.gateway.http;

import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfo;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cel.library.GoDurations;

import jakarta.servlet.http.HttpServletRequest;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;

/**
 * What a request is about, found out once and known to every filter after that.
 *
 * @param waited nanoseconds that it waited for its turn and for webhooks so far
 */
public record RequestContext(RequestInfo info, QueryParameters query, LongAdder waited) {

    private static final String ATTRIBUTE = RequestContext.class.getName();

    /** Upstream's long-running check: bounded by neither time nor number. */
    private static final Set<String> STREAMS =
            Set.of("attach", "exec", "proxy", "log", "portforward");

    static RequestContext begin(HttpServletRequest request) {
        var path = RequestUriDecoder.path(request.getRequestURI());
        var query = RequestUriDecoder.query(request.getQueryString());
        var info = RequestInfoFactory.parse(request.getMethod(), path, query);
        var call = new RequestContext(info, query, new LongAdder());
        request.setAttribute(ATTRIBUTE, call);
        return call;
    }

    public static RequestContext of(HttpServletRequest request) {
        return (RequestContext) request.getAttribute(ATTRIBUTE);
    }

    /** Whether a server that stops can wait for the answer; a stream may go on for hours. */
    boolean endsWithServer() {
        return !longRunning() || info.verb().equals("watch");
    }

    public boolean longRunning() {
        return info.resourceRequest()
                && (info.verb().equals("watch")
                        || info.verb().equals("proxy")
                        || STREAMS.contains(info.subresource()));
    }

    /**
     * How long the client lets the request take: kubectl and helm send {@code timeout=32s}. Watches
     * and streams have no such limit.
     *
     * @return zero or less where the server's own limit counts alone
     * @throws ApiException BadRequest where the parameter is no duration
     */
    Duration timeout() {
        String text = query.first("timeout");
        if (text.isEmpty() || longRunning()) {
            return Duration.ZERO;
        }
        try {
            return GoDurations.parse(text);
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest(
                    "invalid timeout specified in the request URL - " + e.getMessage());
        }
    }
}
