package dev.kaptan.state.watch;

import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.store.CommandOutcome;
import dev.kaptan.state.store.StoreStateMachine;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Notifies subscribers when a new revision has events for their watches. It records only the first
 * unread revision of each watch; the events stay in the store's history.
 *
 * <p>Invariant, under the lock: a watch has no unread event before that revision, among the
 * revisions up to {@code published}.
 */
public final class WatchHub implements StoreStateMachine.ApplyListener {

    private final ReentrantLock lock = new ReentrantLock();
    private final WatchIndex index = new WatchIndex();
    private @Nullable MvccStore currentStore;
    private long published;

    /**
     * Creates a subscriber.
     *
     * @param signal called when its watches have new events, on the thread that applies log
     *     entries; must not block
     */
    public WatchSubscriber subscribe(Runnable signal) {
        return new WatchSubscriber(this, signal);
    }

    public int watchers() {
        return locked(index::size);
    }

    @Override
    public void onApplied(MvccStore store, long revision) {
        locked(() -> publish(store, revision)).forEach(WatchSubscriber::signal);
    }

    @Override
    public void onExecuted(StoreCommand command, CommandOutcome outcome) {}

    WatchIndex index() {
        return index;
    }

    long published() {
        return published;
    }

    <T extends @Nullable Object> T locked(Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }

    private Set<WatchSubscriber> publish(MvccStore store, long revision) {
        var due = new LinkedHashSet<WatchSubscriber>();
        if (!index.isEmpty()) {
            if (store == currentStore && store.compactedRevision() <= published + 1) {
                markAffected(store, revision, due);
            } else {
                // The new events are unavailable, because a snapshot replaced the history or they
                // were already compacted. Wake all watches, even those waiting for a future
                // revision.
                index.forAll((watch, subscriber) ->
                        mark(watch, subscriber, watch.from(published + 1), due));
            }
        }
        currentStore = store;
        published = revision;
        return due;
    }

    private void markAffected(MvccStore store, long upTo, Set<WatchSubscriber> due) {
        for (long revision = published + 1; revision <= upTo; revision++) {
            long marked = revision;
            store.events(
                    revision,
                    event ->
                            index.forKey(
                                    event.entry().key(),
                                    (watch, subscriber) -> mark(watch, subscriber, marked, due)));
        }
    }

    private static void mark(
            RangeWatch watch, WatchSubscriber subscriber, long revision, Set<WatchSubscriber> due) {
        if (subscriber.mark(watch, revision)) {
            due.add(subscriber);
        }
    }
}
