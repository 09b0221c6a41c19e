package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.model.status.Status;

/** Encodes watch events. Encoders that are {@code equals} must produce the same bytes. */
public interface WatchEventEncoder {

    byte[] frame(WatchEventType type, CachedObject object);

    /**
     * Encodes a {@code BOOKMARK}.
     *
     * @param initialEventsEnd whether it ends the initial events of {@code sendInitialEvents}
     */
    byte[] bookmark(long revision, boolean initialEventsEnd);

    byte[] error(Status status);
}
