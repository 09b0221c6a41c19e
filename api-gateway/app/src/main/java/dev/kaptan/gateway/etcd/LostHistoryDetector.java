package dev.kaptan.gateway.etcd;

import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.etcd.api.Event;
import dev.kaptan.etcd.api.RangeRequest;
import dev.kaptan.etcd.api.WatchResponse;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Remembers the newest event, to tell after a reconnect whether the store still has it. A store
 * that was restored without raising its revision gives the same revisions to other writes.
 */
final class LostHistoryDetector {
    private final EtcdUnaryCallExecutor calls;
    private volatile @Nullable Event newest;

    LostHistoryDetector(EtcdUnaryCallExecutor calls) {
        this.calls = calls;
    }

    /** Called by one thread at a time. */
    void record(WatchResponse response) {
        if (response.getEventsCount() > 0) {
            var last = response.getEventsList().getLast();
            var known = newest;
            if (known == null || last.getKv().getModRevision() > known.getKv().getModRevision()) {
                newest = last;
            }
        }
    }

    /**
     * Returns whether the store has lost the event, and then forgets it.
     *
     * @throws StoreException if the store is unavailable
     */
    boolean hasLostNewestEvent() {
        var event = newest;
        if (event == null || isStored(event)) {
            return false;
        }
        newest = null;
        return true;
    }

    private boolean isStored(Event event) {
        long revision = event.getKv().getModRevision();
        var request =
                RangeRequest.newBuilder()
                        .setKey(event.getKv().getKey())
                        .setRevision(revision)
                        .build();
        try {
            var found = calls.read("get", revision, stub -> stub.range(request)).getKvsList();
            return found.equals(
                    event.getType() == Event.EventType.DELETE ? List.of() : List.of(event.getKv()));
        } catch (StoreException e) {
            return switch (e.reason()) {
                case COMPACTED -> true; // so are the watches that it concerns
                case REJECTED -> false; // a future revision
                case UNAVAILABLE -> throw e;
            };
        }
    }
}
