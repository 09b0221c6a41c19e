package dev.kaptan.api.engine.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.store.InMemoryKeyValueStore;
import dev.kaptan.api.engine.store.KeyValueStore.Entry;
import dev.kaptan.api.engine.store.KeyValueStore.Outcome;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.time.Clock;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Large objects that change often, beside watchers that do not read. */
class EventMemoryTest {

    private static final int TOTAL_BYTES = 4 << 20;
    private static final String BIG = "x".repeat(100 * 1024);
    private static final FieldIndex FIELDS = new FieldIndex(List.of());

    private final InMemoryKeyValueStore store = new InMemoryKeyValueStore(Clock.systemUTC());
    private final EventMemory memory = new EventMemory(TOTAL_BYTES);
    private final RevisionBarrier barrier = new RevisionBarrier(store);
    private final WatchCache flooded = cache("/flooded/");
    private final WatchCache quiet = cache("/quiet/");

    private WatchCache cache(String prefix) {
        return WatchCache.start(store, barrier, memory, prefix, EventMemoryTest::decode);
    }

    private static CachedObject decode(Entry entry) {
        var object = Json.parseObject(entry.value());
        return CachedObject.of(FIELDS, entry.key(), entry.modRevision(), entry.value(), object);
    }

    @AfterEach
    void close() {
        flooded.close();
        quiet.close();
        store.close();
    }

    private long put(String key, String data) {
        Entry old = store.get(key);
        String json = "{\"metadata\":{\"name\":\"a\"},\"data\":\"" + data + "\"}";
        var outcome = store.put(key, json.getBytes(UTF_8), old == null ? 0 : old.modRevision());
        return ((Outcome.Done) outcome).revision();
    }

    @Test
    void cutsOffAWatcherThatKeepsOthersFromMemoryAndServesTheRest() throws Exception {
        flooded.consistent();
        quiet.consistent();
        try (var stalled = flooded.watch(Selection.all("/flooded/"), 0);
                var other = quiet.watch(Selection.all("/quiet/"), 0)) {
            long first = put("/flooded/a", BIG);
            for (int i = 0; i < 100; i++) {
                put("/flooded/a", BIG);
                flooded.consistent();
                assertThat(memory.taken()).isLessThanOrEqualTo(TOTAL_BYTES);
            }
            assertThat(stalled.ended()).isTrue();
            assertThat(stalled.poll(1)).isNull();
            assertThatThrownBy(() -> flooded.watch(Selection.all("/flooded/"), first))
                    .isInstanceOfSatisfying(
                            ApiException.class, e -> assertThat(e.code()).isEqualTo(410));
            put("/quiet/a", "small");
            assertThat(other.poll(TimeUnit.MINUTES.toNanos(1))).isNotNull();
        }
    }

    /** Its client would resume behind events that it never saw. */
    @Test
    void tellsAWatcherThatWasCutOffNoRevision() throws Exception {
        flooded.consistent();
        try (var stalled = flooded.watch(Selection.all("/flooded/"), 0)) {
            assertThat(stalled.caughtUpTo()).isPositive();
            for (int i = 0; i < 100; i++) {
                put("/flooded/a", BIG);
            }
            flooded.consistent();
            assertThat(stalled.ended()).isTrue();
            assertThat(stalled.caughtUpTo()).isZero();
        }
    }

    @Test
    void givesAllMemoryBackWhenWatchersAndCachesAreClosed() throws Exception {
        flooded.consistent();
        var stalled = flooded.watch(Selection.all("/flooded/"), 0);
        put("/flooded/a", BIG);
        flooded.consistent();
        assertThat(memory.taken()).isPositive();
        flooded.close();
        assertThat(memory.taken()).isPositive();
        stalled.close();
        assertThat(memory.taken()).isZero();
    }
}
