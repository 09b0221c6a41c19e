package dev.kaptan.gateway.etcd;

import dev.kaptan.api.engine.storage.ForwardingKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Delays watch progress requests briefly. etcd before 3.4.25 and 3.5.8 may report a revision just
 * before sending its events (etcd issue 15220), and Debian 12 ships 3.4.23. Later versions drop the
 * request while a watch on the stream is catching up, so callers must repeat it.
 */
final class DelayedProgressStore extends ForwardingKeyValueStore {

    private static final Duration DELAY = Duration.ofMillis(300);

    DelayedProgressStore(KeyValueStore store) {
        super(store);
    }

    @Override
    public void requestProgress() {
        LockSupport.parkNanos(DELAY.toNanos());
        super.requestProgress();
    }
}
