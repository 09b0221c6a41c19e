package dev.kaptan.api.engine.storage.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore.Entry;
import dev.kaptan.api.engine.storage.KeyValueStore.WriteOutcome;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.time.Clock;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Tests large, frequently changing objects with watchers that do not read. */
class EventMemoryBudgetTest {

    private static final int TOTAL_BYTES = 4 << 20;
    private static final String BIG = "x".repeat(100 * 1024);
    private static final SelectableFieldIndex FIELDS = new SelectableFieldIndex(List.of());

    private final InMemoryKeyValueStore store = new InMemoryKeyValueStore(Clock.systemUTC());
    private final EventMemoryBudget memory = new EventMemoryBudget(TOTAL_BYTES);
    private final StoreRevisionReader barrier = new StoreRevisionReader(store);
    private final WatchCache flooded = cache("/flooded/");
    private final WatchCache quiet = cache("/quiet/");

    private WatchCache cache(String prefix) {
        return WatchCache.start(store, barrier, memory, prefix, EventMemoryBudgetTest::decode);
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
        return ((WriteOutcome.Done) outcome).revision();
    }

    @Test
    void terminatesAWatcherThatHogsMemoryAndServesTheRest() throws Exception {
        flooded.consistent();
        quiet.consistent();
        try (var stalled = flooded.watch(ObjectSelection.all("/flooded/"), 0);
                var other = quiet.watch(ObjectSelection.all("/quiet/"), 0)) {
            long first = put("/flooded/a", BIG);
            for (int i = 0; i < 100; i++) {
                put("/flooded/a", BIG);
                flooded.consistent();
                assertThat(memory.used()).isLessThanOrEqualTo(TOTAL_BYTES);
            }
            assertThat(stalled.ended()).isTrue();
            assertThat(stalled.poll(1)).isNull();
            assertThatThrownBy(() -> flooded.watch(ObjectSelection.all("/flooded/"), first))
                    .isInstanceOfSatisfying(
                            ApiException.class, e -> assertThat(e.code()).isEqualTo(410));
            put("/quiet/a", "small");
            assertThat(other.poll(TimeUnit.MINUTES.toNanos(1))).isNotNull();
        }
    }

    /** Otherwise its client would resume after events that it never received. */
    @Test
    void aTerminatedWatcherReportsNoRevision() throws Exception {
        flooded.consistent();
        try (var stalled = flooded.watch(ObjectSelection.all("/flooded/"), 0)) {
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
    void releasesAllMemoryWhenWatchersAndCachesAreClosed() throws Exception {
        flooded.consistent();
        var stalled = flooded.watch(ObjectSelection.all("/flooded/"), 0);
        put("/flooded/a", BIG);
        flooded.consistent();
        assertThat(memory.used()).isPositive();
        flooded.close();
        assertThat(memory.used()).isPositive();
        stalled.close();
        assertThat(memory.used()).isZero();
    }
}
