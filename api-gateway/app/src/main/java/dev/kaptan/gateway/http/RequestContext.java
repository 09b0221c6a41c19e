package dev.kaptan.gateway.http;

import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.plugin.authorization.RequestInfo;

import jakarta.servlet.http.HttpServletRequest;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;

/**
 * The attributes of a request, parsed once and shared with all later filters.
 *
 * @param waitNanos the nanoseconds spent so far waiting in queues and for webhooks
 */
public record RequestContext(RequestInfo info, QueryParameters query, LongAdder waitNanos) {

    private static final String ATTRIBUTE = RequestContext.class.getName();

    /** Upstream's long-running subresources, which have no timeout or concurrency limit. */
    private static final Set<String> STREAMS =
            Set.of("attach", "exec", "proxy", "log", "portforward");

    static RequestContext begin(HttpServletRequest request) {
        var path = RequestUriDecoder.path(request.getRequestURI());
        var query = RequestUriDecoder.query(request.getQueryString());
        var info = RequestInfoFactory.parse(request.getMethod(), path, query);
        var requestContext = new RequestContext(info, query, new LongAdder());
        request.setAttribute(ATTRIBUTE, requestContext);
        return requestContext;
    }

    public static RequestContext of(HttpServletRequest request) {
        return (RequestContext) request.getAttribute(ATTRIBUTE);
    }

    /**
     * Returns whether shutdown waits for this request. Streams such as exec are not awaited,
     * because they may last for hours.
     */
    boolean isAwaitedOnShutdown() {
        return !isLongRunning() || info.verb().equals("watch");
    }

    public boolean isLongRunning() {
        return info.resourceRequest()
                && (info.verb().equals("watch")
                        || info.verb().equals("proxy")
                        || STREAMS.contains(info.subresource()));
    }

    /**
     * Returns the client's timeout for the request. kubectl and Helm send {@code timeout=32s}.
     * Watches and streams have none.
     *
     * @return zero or less if only the server's limit applies
     * @throws ApiException BadRequest if the parameter is not a duration
     */
    Duration timeout() {
        String text = query.first("timeout");
        if (text.isEmpty() || isLongRunning()) {
            return Duration.ZERO;
        }
        try {
            return GoDuration.parse(text);
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest(
                    "invalid timeout specified in the request URL - " + e.getMessage());
        }
    }
}
