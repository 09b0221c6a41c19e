package dev.kaptan.gateway.etcd;

import dev.kaptan.api.engine.storage.KeyValueStore.Event;
import dev.kaptan.api.engine.storage.KeyValueStore.Listener;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.etcd.api.WatchCreateRequest;
import dev.kaptan.etcd.api.WatchResponse;

import java.util.ArrayList;
import java.util.List;

/**
 * One etcd watch and the next revision that it expects. Its listener is called by one thread at a
 * time.
 */
final class EtcdWatch {

    private final String prefix;
    private final Listener listener;
    private volatile long nextRevision;
    private boolean requested;
    private boolean resumed;
    volatile boolean cancelled;

    EtcdWatch(String prefix, long startRevision, Listener listener) {
        this.prefix = prefix;
        this.nextRevision = startRevision;
        this.listener = listener;
    }

    WatchCreateRequest request() {
        resumed = requested;
        requested = true;
        return WatchCreateRequest.newBuilder()
                .setKey(prefix.isEmpty() ? EtcdKeyRanges.after("") : EtcdKeyRanges.key(prefix))
                .setRangeEnd(EtcdKeyRanges.prefixEnd(prefix))
                .setStartRevision(nextRevision)
                .setPrevKv(true)
                .build();
    }

    /**
     * Returns whether the member that has confirmed this watch lacks revisions that were delivered.
     * It may only lag, or the store may have returned from an older copy.
     */
    boolean isAheadOf(WatchResponse created) {
        return resumed && nextRevision - 1 > created.getHeader().getRevision();
    }

    void fail(StoreException cause) {
        listener.failed(cause);
    }

    /** Passes a response to the listener. Returns false if the watch has ended. */
    boolean deliver(WatchResponse response) {
        if (cancelled) {
            return false;
        }
        if (response.getCanceled()) {
            listener.failed(cause(response));
            return false;
        }
        if (response.getCreated()) {
            listener.failed(
                    StoreException.unavailable("the store's member is behind this watch", null));
            return false;
        }
        if (response.getEventsCount() == 0) {
            long revision = response.getHeader().getRevision();
            listener.progress(revision);
            nextRevision = Math.max(nextRevision, revision + 1);
            return true;
        }
        return deliverEvents(response.getEventsList());
    }

    /**
     * Delivers events grouped by revision; etcd never splits a revision across responses. Returns
     * false if the watch has failed.
     */
    private boolean deliverEvents(List<dev.kaptan.etcd.api.Event> events) {
        var group = new ArrayList<Event>();
        long revision = events.getFirst().getKv().getModRevision();
        for (var event : events) {
            if (event.getKv().getModRevision() != revision) {
                deliverGroup(revision, group);
                group = new ArrayList<>();
                revision = event.getKv().getModRevision();
            }
            if (isDelete(event) && !event.hasPrevKv()) {
                listener.failed(previousCompacted(revision));
                return false;
            }
            group.add(decode(event));
        }
        deliverGroup(revision, group);
        return true;
    }

    private void deliverGroup(long revision, List<Event> group) {
        listener.events(revision, group);
        nextRevision = revision + 1;
    }

    private static boolean isDelete(dev.kaptan.etcd.api.Event event) {
        return event.getType() == dev.kaptan.etcd.api.Event.EventType.DELETE;
    }

    private static Event decode(dev.kaptan.etcd.api.Event event) {
        if (isDelete(event)) {
            return new Event.Delete(
                    event.getKv().getKey().toStringUtf8(),
                    event.getKv().getModRevision(),
                    EtcdKeyRanges.entry(event.getPrevKv()));
        }
        return new Event.Put(
                EtcdKeyRanges.entry(event.getKv()),
                event.hasPrevKv() ? EtcdKeyRanges.entry(event.getPrevKv()) : null);
    }

    private StoreException cause(WatchResponse response) {
        var reason = new IllegalStateException(response.getCancelReason());
        return response.getCompactRevision() > 0
                ? StoreException.compacted(nextRevision, reason)
                : StoreException.unavailable(
                        "etcd canceled the watch of " + prefix + ": " + response.getCancelReason(),
                        reason);
    }

    /** Returns the error for a delete event whose previous value has been compacted. */
    private StoreException previousCompacted(long revision) {
        return StoreException.compacted(
                revision - 1,
                new IllegalStateException("no previous value in the deletion at " + revision));
    }
}
