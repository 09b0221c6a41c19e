package dev.kaptan.api.engine.server;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * The limits that protect a server from its clients.
 *
 * @param concurrentRequests the seats that flow control shares among the priority levels
 * @param timeout the longest time for a request that is not a watch or a stream
 * @param heapFull whether the heap is too full for more objects
 */
public record RequestLimits(int concurrentRequests, Duration timeout, BooleanSupplier heapFull) {

    /** Upstream's defaults, for a server whose heap belongs to another program. */
    public static final RequestLimits DEFAULT =
            new RequestLimits(600, Duration.ofMinutes(1), () -> false);
}
