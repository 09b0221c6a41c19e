package dev.kaptan.gateway.etcd;

import dev.kaptan.api.engine.storage.KeyValueStore;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Delays watch progress requests briefly. etcd before 3.4.25 and 3.5.8 may report a revision just
 * before sending its events (etcd issue 15220), and Debian 12 ships 3.4.23. Later versions drop the
 * request while a watch on the stream is catching up, so callers must repeat it.
 */
record DelayedProgressStore(KeyValueStore store) implements KeyValueStore {

    private static final Duration DELAY = Duration.ofMillis(300);

    @Override
    public Entry get(String key) {
        return store.get(key);
    }

    @Override
    public RangeResult list(String prefix, String startAfter, int limit, long revision) {
        return store.list(prefix, startAfter, limit, revision);
    }

    @Override
    public long currentRevision() {
        return store.currentRevision();
    }

    @Override
    public WriteOutcome put(String key, byte[] value, long expectedModRevision) {
        return store.put(key, value, expectedModRevision);
    }

    @Override
    public WriteOutcome putExpiring(String key, byte[] value, long expectedModRevision, long ttl) {
        return store.putExpiring(key, value, expectedModRevision, ttl);
    }

    @Override
    public WriteOutcome delete(String key, long expectedModRevision) {
        return store.delete(key, expectedModRevision);
    }

    @Override
    public AutoCloseable watch(String prefix, long startRevision, Listener listener) {
        return store.watch(prefix, startRevision, listener);
    }

    @Override
    public void requestProgress() {
        LockSupport.parkNanos(DELAY.toNanos());
        store.requestProgress();
    }

    @Override
    public void close() {
        store.close();
    }
}
