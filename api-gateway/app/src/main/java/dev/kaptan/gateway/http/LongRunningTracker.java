package dev.kaptan.gateway.http;

import dev.kaptan.plugin.authorization.RequestInfo;

/** Counts active watches and streams. */
@FunctionalInterface
public interface LongRunningTracker {

    ActiveRequest begin(RequestInfo info);

    /** A handle for an active watch or stream. Call {@code end} exactly once. */
    @FunctionalInterface
    interface ActiveRequest {
        void end();
    }
}
