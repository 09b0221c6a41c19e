package dev.kaptan.api.engine.storage.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore.Event;
import dev.kaptan.api.engine.storage.KeyValueStore.Listener;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Tests requests that arrive while a resource's cache is still being filled. */
class InitialListTest {

    private static final String PREFIX = "/registry/configmaps/";
    private static final int OBJECTS = 200;
    private static final byte[] OBJECT = "{\"metadata\":{\"name\":\"a\"}}".getBytes(UTF_8);

    private final InMemoryKeyValueStore store = new InMemoryKeyValueStore(Clock.systemUTC());
    private final AtomicLong clock = new AtomicLong();
    private final AtomicLong clockReads = new AtomicLong();
    private volatile boolean over;
    private volatile CountDownLatch gate = new CountDownLatch(0);

    @AfterEach
    void close() {
        over = true;
        store.close();
    }

    /** Every page takes two seconds; 200 objects are more than two pages. */
    @Test
    void aListWaitsForAFullStoreAsLongAsPagesArrive() {
        for (int i = 0; i < OBJECTS; i++) {
            store.put(PREFIX + "ns/" + i, OBJECT, 0);
        }
        try (var cache = cache(TimeUnit.SECONDS.toNanos(2))) {
            assertThat(cache.any().objects().size()).isEqualTo(OBJECTS);
            assertThat(clock.get()).isGreaterThan(TimeUnit.SECONDS.toNanos(3));
        }
    }

    @Test
    void aListFailsIfTheStoreReturnsNoPageForThreeSeconds() {
        store.put(PREFIX + "ns/a", OBJECT, 0);
        try (var cache = cache(TimeUnit.SECONDS.toNanos(4))) {
            assertThatThrownBy(cache::any)
                    .isInstanceOf(ApiException.class)
                    .hasMessageContaining("Too large resource version");
            over = true;
        }
    }

    /** An overloaded host delivers events late, but the revision does exist. */
    @Test
    void aListWaitsForAWatchThatIsLate() throws Exception {
        store.put(PREFIX + "ns/a", OBJECT, 0);
        try (var cache = cache(0)) {
            cache.any();
            gate = new CountDownLatch(1);
            store.put(PREFIX + "ns/b", OBJECT, 0);
            var listed = CompletableFuture.supplyAsync(cache::consistent);
            awaitClockReads(2);
            clock.addAndGet(TimeUnit.SECONDS.toNanos(4));
            awaitClockReads(2);
            assertThat(listed).isNotDone();
            gate.countDown();
            assertThat(listed.get(30, TimeUnit.SECONDS).objects().size()).isEqualTo(2);
        }
    }

    /** Passes events on while the gate is open. */
    private final class GatedListener implements Listener {
        private final Listener listener;

        GatedListener(Listener listener) {
            this.listener = listener;
        }

        @Override
        public void events(long revision, List<Event> events) {
            pass();
            listener.events(revision, events);
        }

        @Override
        public void progress(long revision) {
            pass();
            listener.progress(revision);
        }

        @Override
        public void failed(StoreException cause) {
            listener.failed(cause);
        }

        private void pass() {
            try {
                gate.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private WatchCache cache(long nanosForAPage) {
        var slow = slow(nanosForAPage);
        return WatchCache.start(
                slow,
                new StoreRevisionReader(slow),
                new EventMemoryBudget(1 << 20),
                PREFIX,
                entry ->
                        CachedObject.of(
                                new SelectableFieldIndex(List.of()),
                                entry.key(),
                                entry.modRevision(),
                                entry.value(),
                                Json.parseObject(entry.value())),
                () -> {
                    clockReads.incrementAndGet();
                    return clock.get();
                });
    }

    /** Advances the clock during every list call, and lets a waiting request read it. */
    private KeyValueStore slow(long nanosForAPage) {
        return (KeyValueStore)
                Proxy.newProxyInstance(
                        KeyValueStore.class.getClassLoader(),
                        new Class<?>[] {KeyValueStore.class},
                        (proxy, method, arguments) -> {
                            if (method.getName().equals("list")) {
                                awaitClockReads(2);
                                clock.addAndGet(nanosForAPage);
                                awaitClockReads(2);
                            }
                            if (method.getName().equals("watch")) {
                                arguments[2] = new GatedListener((Listener) arguments[2]);
                            }
                            try {
                                return method.invoke(store, arguments);
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        });
    }

    private void awaitClockReads(int more) {
        for (long desired = clockReads.get() + more; !over && clockReads.get() < desired; ) {
            Thread.onSpinWait();
        }
    }
}
