package dev.kaptan.api.engine.storage.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore.Entry;
import dev.kaptan.api.engine.storage.KeyValueStore.Event;
import dev.kaptan.api.engine.storage.StoreException;

import org.junit.jupiter.api.Test;

import java.time.Clock;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

class StoreReflectorTest {

    private static final String PREFIX = "/registry/secrets/";

    /** Fails on every event, as if the KMS plugin were not responding. */
    private static final class UnreadableEventsSink implements StoreReflector.ChangeSink {

        private final BlockingQueue<String> calls = new LinkedBlockingQueue<>();
        private volatile long revision;

        @Override
        public long revision() {
            return revision;
        }

        @Override
        public void replace(long listed, List<Entry> entries) {
            revision = listed;
            calls.add("list of " + entries.size());
        }

        @Override
        public void apply(long happened, List<Event> events) {
            calls.add("event");
            throw StoreException.unavailable("the plug-in is gone", null);
        }

        @Override
        public void progressed(long reached) {}

        private String next() throws InterruptedException {
            return calls.poll(1, TimeUnit.MINUTES);
        }
    }

    /** All watches of a store share a thread, which a slow key lookup must not block repeatedly. */
    @Test
    void relistsWhenAnEventCannotBeReadYet() throws Exception {
        var target = new UnreadableEventsSink();
        try (var store = new InMemoryKeyValueStore(Clock.systemUTC());
                var feed = new StoreReflector(store, PREFIX, target)) {
            feed.start();
            assertThat(target.next()).isEqualTo("list of 0");
            store.put(PREFIX + "default/a", new byte[] {1}, 0);
            assertThat(target.next()).isEqualTo("event");
            assertThat(target.next()).isEqualTo("list of 1");
        }
    }
}
