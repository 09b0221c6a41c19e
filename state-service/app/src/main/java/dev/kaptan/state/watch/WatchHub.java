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
 * Registers watches and, for every applied revision, marks the affected ones as pending and signals
 * their subscribers. The events stay in the store's history.
 *
 * <p>Invariant, under the lock: up to {@code published}, a watch has no unread event before its
 * pending revision.
 */
public final class WatchHub implements StoreStateMachine.ApplyListener {

    private final ReentrantLock lock = new ReentrantLock();
    private final WatchIndex index = new WatchIndex();
    private @Nullable MvccStore currentStore;
    private long published;

    /**
     * @param signal called on the apply thread whenever events become pending; must not block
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
                // A snapshot replaced the history, or new revisions were compacted immediately.
                // Mark all watches, including those waiting for a future revision.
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
