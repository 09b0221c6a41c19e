package dev.kaptan.cli.envtest;

import dev.kaptan.api.engine.storage.KeyValueStore;

import org.jspecify.annotations.Nullable;

import java.time.Duration;

/**
 * Removes a Pod about as late as etcd would. envtest has no nodes, so a deleted Pod is marked and
 * removed in one request. Suites rely on their controller reading the marked Pod from its cache in
 * between, which two writes in memory leave no time for.
 */
record DelayedPodRemovalStore(KeyValueStore store) implements KeyValueStore {

    private static final Duration DELAY = Duration.ofMillis(5);

    @Override
    public WriteOutcome delete(String key, long expectedModRevision) {
        if (key.startsWith("/registry/pods/")) {
            try {
                Thread.sleep(DELAY);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        return store.delete(key, expectedModRevision);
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
    public WriteOutcome put(String key, byte[] value, long expectedModRevision) {
        return store.put(key, value, expectedModRevision);
    }

    @Override
    public WriteOutcome putExpiring(
            String key, byte[] value, long expectedModRevision, long ttlSeconds) {
        return store.putExpiring(key, value, expectedModRevision, ttlSeconds);
    }

    @Override
    public AutoCloseable watch(String prefix, long startRevision, Listener listener) {
        return store.watch(prefix, startRevision, listener);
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
