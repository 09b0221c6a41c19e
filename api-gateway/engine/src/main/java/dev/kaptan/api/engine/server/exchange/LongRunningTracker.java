package dev.kaptan.api.engine.server.exchange;

import dev.kaptan.plugin.authorization.RequestInfo;

/** Counts active watches and streams. */
@FunctionalInterface
public interface LongRunningTracker {

    ActiveRequest begin(RequestInfo info);

    /** A handle for an active watch or stream. Ending it is idempotent. */
    @FunctionalInterface
    interface ActiveRequest {
        void end();
    }
}
