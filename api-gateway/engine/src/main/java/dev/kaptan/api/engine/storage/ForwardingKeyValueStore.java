package dev.kaptan.api.engine.storage;

import org.jspecify.annotations.Nullable;

/** Passes every call to another store. A subclass overrides the calls that it changes. */
public abstract class ForwardingKeyValueStore implements KeyValueStore {
    private final KeyValueStore store;

    protected ForwardingKeyValueStore(KeyValueStore store) {
        this.store = store;
    }

    @Override
    public @Nullable Entry get(String key) {
        return store.get(key);
    }

    @Override
    public RangeResult list(String prefix, @Nullable String startAfter, int limit, long revision) {
        return store.list(prefix, startAfter, limit, revision);
    }

    @Override
    public long currentRevision() {
        return store.currentRevision();
    }

    @Override
    public @Nullable String diskFailure() {
        return store.diskFailure();
    }

    @Override
    public WriteOutcome put(String key, byte[] value, long expectedModRevision) {
        return store.put(key, value, expectedModRevision);
    }

    @Override
    public WriteOutcome putExpiring(
            String key, byte[] value, long expectedModRevision, long ttlSeconds) {
        return store.putExpiring(key, value, expectedModRevision, ttlSeconds);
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
    public void discardHistory() {
        store.discardHistory();
    }

    @Override
    public void requestProgress() {
        store.requestProgress();
    }

    @Override
    public void close() {
        store.close();
    }
}
