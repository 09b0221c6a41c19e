package dev.kaptan.gateway.http;

import dev.kaptan.api.engine.endpoints.request.RequestInfo;

/** Counts watches and streams from their beginning to their end. */
@FunctionalInterface
public interface LongRunningTracker {

    ActiveRequest begin(RequestInfo info);

    /** One that runs; ended once. */
    @FunctionalInterface
    interface ActiveRequest {
        void end();
    }
}
