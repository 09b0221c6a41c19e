package dev.kaptan.gateway.etcd;

import dev.kaptan.api.engine.storage.KeyValueStore.Event;
import dev.kaptan.api.engine.storage.KeyValueStore.Listener;
import dev.kaptan.api.engine.storage.StoreException;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Serves the watches of prefixes from one watch of all keys. Each revision has an event there, so
 * the events themselves show the progress, and etcd's notifications are not needed.
 */
final class KeyspaceWatch {
    private final EtcdWatchMultiplexer etcd;
    private final List<Subscriber> subscribers = new CopyOnWriteArrayList<>();

    /** Held while listeners are called. It is taken before {@code this}, which is not. */
    private final Object delivery = new Object();

    /** The revision that a progress request waits for, or 0. Guarded by {@link #delivery}. */
    private long awaited;

    /** Guarded by {@code this}. */
    private @Nullable Feed feed;

    KeyspaceWatch(EtcdWatchMultiplexer etcd) {
        this.etcd = etcd;
    }

    synchronized AutoCloseable watch(String prefix, long startRevision, Listener listener) {
        var subscriber = new Subscriber(prefix, startRevision, listener);
        subscribers.add(subscriber);
        if (feed == null || startRevision < feed.next) {
            restart();
        }
        return () -> subscribers.remove(subscriber);
    }

    boolean isUsed() {
        return !subscribers.isEmpty();
    }

    /** Reports progress to all listeners once they have the events up to a revision. */
    void reportProgressAt(long revision) {
        synchronized (delivery) {
            awaited = Math.max(awaited, revision);
            reportProgress();
        }
    }

    private void reportProgress() {
        long reached;
        List<Subscriber> current;
        synchronized (this) {
            reached = feed == null ? 0 : feed.next - 1;
            current = List.copyOf(subscribers);
        }
        if (awaited > 0 && reached >= awaited) {
            awaited = 0;
            current.forEach(each -> each.listener.progress(reached));
        }
    }

    /** Watches again from the oldest revision that a listener lacks. */
    private synchronized void restart() {
        if (feed != null) {
            feed.cancel.run();
        }
        var oldest = subscribers.stream().mapToLong(each -> each.next).min();
        feed = oldest.isPresent() ? new Feed(oldest.getAsLong()) : null;
    }

    private final class Feed implements Listener {
        private final Runnable cancel;

        /** Guarded by the outer instance. */
        private long next;

        Feed(long startRevision) {
            next = startRevision;
            cancel = etcd.watch("", startRevision, this);
        }

        @Override
        public void events(long revision, List<Event> events) {
            synchronized (delivery) {
                advanceTo(revision).forEach(each -> each.accept(revision, events));
                reportProgress();
            }
        }

        /** Only a store whose notifications are trusted is asked for them. */
        @Override
        public void progress(long revision) {
            events(revision, List.of());
        }

        /** Returns the recipients of a revision. A later subscriber that needs it restarts. */
        private List<Subscriber> advanceTo(long revision) {
            synchronized (KeyspaceWatch.this) {
                next = Math.max(next, revision + 1);
                return feed == this ? List.copyOf(subscribers) : List.of();
            }
        }

        /** A compaction may concern only the listeners that are furthest behind. */
        @Override
        public void failed(StoreException cause) {
            synchronized (delivery) {
                List<Subscriber> ended;
                synchronized (KeyspaceWatch.this) {
                    if (feed != this) {
                        return;
                    }
                    boolean compacted = cause.reason() == StoreException.Reason.COMPACTED;
                    ended =
                            subscribers.stream()
                                    .filter(each -> !compacted || each.next <= next)
                                    .toList();
                    subscribers.removeAll(ended);
                    restart();
                }
                awaited = 0;
                ended.forEach(each -> each.listener.failed(cause));
            }
        }
    }

    private static final class Subscriber {
        private final String prefix;
        private final Listener listener;
        private volatile long next;

        Subscriber(String prefix, long startRevision, Listener listener) {
            this.prefix = prefix;
            this.next = startRevision;
            this.listener = listener;
        }

        void accept(long revision, List<Event> events) {
            if (revision >= next) {
                var own = events.stream().filter(each -> keyOf(each).startsWith(prefix)).toList();
                if (!own.isEmpty()) {
                    listener.events(revision, own);
                }
                next = revision + 1;
            }
        }

        private static String keyOf(Event event) {
            return switch (event) {
                case Event.Put put -> put.entry().key();
                case Event.Delete delete -> delete.key();
            };
        }
    }
}
