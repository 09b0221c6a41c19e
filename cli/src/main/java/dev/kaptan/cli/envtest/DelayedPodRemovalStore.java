package dev.kaptan.cli.envtest;

import dev.kaptan.api.engine.storage.ForwardingKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;

import java.time.Duration;

/**
 * Removes a Pod about as late as etcd would. envtest has no nodes, so a deleted Pod is marked and
 * removed in one request. Suites rely on their controller reading the marked Pod from its cache in
 * between, which two writes in memory leave no time for.
 */
final class DelayedPodRemovalStore extends ForwardingKeyValueStore {

    private static final Duration DELAY = Duration.ofMillis(5);

    DelayedPodRemovalStore(KeyValueStore store) {
        super(store);
    }

    @Override
    public WriteOutcome delete(String key, long expectedModRevision) {
        if (key.startsWith("/registry/pods/")) {
            try {
                Thread.sleep(DELAY);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        return super.delete(key, expectedModRevision);
    }
}
