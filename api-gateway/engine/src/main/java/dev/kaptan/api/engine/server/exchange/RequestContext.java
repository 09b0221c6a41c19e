package dev.kaptan.api.engine.server.exchange;

import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;

/**
 * The attributes of a request, parsed once and shared with all steps of the handler chain.
 *
 * @param waitNanos the nanoseconds spent so far waiting in queues and for webhooks
 */
public record RequestContext(RequestInfo info, QueryParameters query, LongAdder waitNanos) {

    /** Upstream's long-running subresources, which have no timeout or concurrency limit. */
    private static final Set<String> STREAMS =
            Set.of("attach", "exec", "proxy", "log", "portforward");

    static RequestContext parse(String method, String rawPath, @Nullable String rawQuery) {
        var query = RequestUriDecoder.query(rawQuery);
        var info = RequestInfoFactory.parse(method, RequestUriDecoder.path(rawPath), query);
        return new RequestContext(info, query, new LongAdder());
    }

    /**
     * Returns whether shutdown waits for this request. Streams such as exec are not awaited,
     * because they may last for hours.
     */
    public boolean isAwaitedOnShutdown() {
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
    public Duration timeout() {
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
