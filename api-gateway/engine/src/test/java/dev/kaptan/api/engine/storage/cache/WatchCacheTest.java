package dev.kaptan.api.engine.storage.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore.Entry;
import dev.kaptan.api.engine.storage.KeyValueStore.WriteOutcome;
import dev.kaptan.api.engine.storage.cache.CacheWatcher.DeliveredEvent;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.selector.FieldSelector;
import dev.kaptan.api.model.selector.LabelSelector;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

class WatchCacheTest {

    private static final String PREFIX = "/registry/configmaps/";
    private static final Kind KIND = BuiltInKinds.kinds().byResource("", "v1", "configmaps");
    private static final SelectableFieldIndex FIELDS = new SelectableFieldIndex(List.of(KIND));

    private final InMemoryKeyValueStore store = new InMemoryKeyValueStore(Clock.systemUTC());
    private final StoreRevisionReader barrier = new StoreRevisionReader(store);
    private final EventMemoryBudget memory = new EventMemoryBudget(64 << 20);
    private final WatchCache cache = WatchCache.start(store, barrier, memory, PREFIX, this::decode);

    @AfterEach
    void close() {
        cache.close();
        store.close();
    }

    private CachedObject decode(Entry entry) {
        return CachedObject.of(
                FIELDS,
                entry.key(),
                entry.modRevision(),
                entry.value(),
                Json.parseObject(entry.value()));
    }

    /** Shows events as {@code TYPE name revision}. */
    private static final class PlainTextEncoder implements WatchEventEncoder {
        @Override
        public byte[] frame(WatchEventType type, CachedObject object) {
            String name = object.key().substring(PREFIX.length());
            return (type + " " + name + " " + object.revision()).getBytes(UTF_8);
        }

        @Override
        public byte[] bookmark(long revision, boolean initialEventsEnd) {
            return ("BOOKMARK " + revision).getBytes(UTF_8);
        }

        @Override
        public byte[] error(Status status) {
            return "ERROR".getBytes(UTF_8);
        }
    }

    private static final WatchEventEncoder FORM = new PlainTextEncoder();

    private static ObjectSelection all(String labels) {
        return ObjectSelection.of(
                FIELDS, KIND, PREFIX, LabelSelector.parse(labels), FieldSelector.EVERYTHING);
    }

    private long put(String name, String color) {
        String key = PREFIX + name;
        Entry old = store.get(key);
        String json =
                "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"%s\",\"labels\":{\"color\":\"%s\"}}}"
                        .formatted(name, color);
        var outcome = store.put(key, json.getBytes(UTF_8), old == null ? 0 : old.modRevision());
        return ((WriteOutcome.Done) outcome).revision();
    }

    private long delete(String name) {
        Entry old = store.get(PREFIX + name);
        return ((WriteOutcome.Done) store.delete(old.key(), old.modRevision())).revision();
    }

    private static List<String> names(CacheSnapshot snapshot, ObjectSelection selection) {
        return snapshot.list(selection, "", 0).objects().stream()
                .map(object -> object.key().substring(PREFIX.length()))
                .toList();
    }

    private static String next(CacheWatcher cacheWatcher) throws InterruptedException {
        DeliveredEvent delivery = cacheWatcher.poll(TimeUnit.MINUTES.toNanos(1));
        return delivery == null ? "nothing" : new String(delivery.event().frame(FORM), UTF_8);
    }

    @Test
    void showsItsOwnWritesInConsistentLists() {
        for (int i = 0; i < 50; i++) {
            put("ns/a" + i, "red");
            assertThat(names(cache.consistent(), all(""))).hasSize(i + 1);
        }
    }

    @Test
    void waitsForWritesToOtherResources() {
        put("ns/a", "red");
        store.put("/registry/pods/x", new byte[] {1}, 0);
        assertThat(cache.consistent().revision()).isGreaterThanOrEqualTo(store.currentRevision());
    }

    @Test
    void reportsAFutureRevision() {
        long current = put("ns/a", "red");
        assertThatThrownBy(() -> cache.notOlderThan(current + 100))
                .isInstanceOfSatisfying(
                        ApiException.class,
                        e -> {
                            assertThat(e.code()).isEqualTo(504);
                            assertThat(e.getMessage()).contains("Too large resource version");
                        });
    }

    @Test
    void showsObjectsThatEnterAndLeaveASelection() throws Exception {
        cache.consistent();
        try (var red = cache.watch(all("color=red"), 0)) {
            long r1 = put("ns/a", "blue");
            long r2 = put("ns/a", "red");
            long r3 = put("ns/a", "red");
            long r4 = put("ns/a", "green");
            long r5 = put("ns/a", "red");
            long r6 = delete("ns/a");
            assertThat(r1).isPositive();
            assertThat(next(red)).isEqualTo("ADDED ns/a " + r2);
            assertThat(next(red)).isEqualTo("MODIFIED ns/a " + r3);
            assertThat(next(red)).isEqualTo("DELETED ns/a " + r4);
            assertThat(next(red)).isEqualTo("ADDED ns/a " + r5);
            assertThat(next(red)).isEqualTo("DELETED ns/a " + r6);
        }
    }

    @Test
    void encodesAnEventOnceForAllItsWatchers() throws Exception {
        cache.consistent();
        try (var one = cache.watch(all(""), 0);
                var other = cache.watch(all(""), 0)) {
            put("ns/a", "red");
            DeliveredEvent first = one.poll(TimeUnit.MINUTES.toNanos(1));
            DeliveredEvent second = other.poll(TimeUnit.MINUTES.toNanos(1));
            byte[] frame = first.event().frame(FORM);
            assertThat(second.event().frame(FORM)).isSameAs(frame);
        }
    }

    @Test
    void rejectsAWatchFromBeforeItsHistory() {
        long first = put("ns/a", "red");
        for (int i = 0; i < WatchEventHistory.MIN_EVENTS + 5; i++) {
            put("ns/a", "red");
        }
        put("ns/b", "red");
        cache.close();
        var late = WatchCache.start(store, barrier, memory, PREFIX, this::decode);
        late.consistent();
        assertThatThrownBy(() -> late.watch(all(""), first))
                .isInstanceOfSatisfying(
                        ApiException.class, e -> assertThat(e.code()).isEqualTo(410));
        late.close();
    }

    @Test
    void terminatesALaggingWatcherAndServesTheOthers() throws Exception {
        cache.consistent();
        var slow = cache.watch(all(""), 0);
        for (int i = 0; i < CacheWatcher.CAPACITY + 10; i++) {
            put("ns/a", "red");
        }
        awaitAll();
        int seen = 0;
        while (!slow.ended()) {
            assertThat(slow.poll(TimeUnit.SECONDS.toNanos(1))).isNotNull();
            seen++;
        }
        assertThat(seen).isEqualTo(CacheWatcher.CAPACITY);
        assertThat(slow.caughtUpTo()).isZero();
        try (var quick = cache.watch(all(""), 0)) {
            long revision = put("ns/b", "red");
            assertThat(next(quick)).isEqualTo("ADDED ns/b " + revision);
        }
    }

    /** On a busy host, thousands of events can take longer than the client timeout. */
    private void awaitAll() {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (true) {
            try {
                cache.consistent();
                return;
            } catch (ApiException notYet) {
                if (System.nanoTime() > end) {
                    throw notYet;
                }
            }
        }
    }

    @Test
    void resumesAfterALostConnectionWithoutLossOrDuplicates() throws Exception {
        cache.consistent();
        try (var watch = cache.watch(all(""), 0)) {
            long r1 = put("ns/a", "red");
            assertThat(next(watch)).isEqualTo("ADDED ns/a " + r1);
            store.disconnect();
            long r2 = put("ns/a", "blue");
            long r3 = delete("ns/a");
            assertThat(next(watch)).isEqualTo("MODIFIED ns/a " + r2);
            assertThat(next(watch)).isEqualTo("DELETED ns/a " + r3);
            assertThat(watch.poll(TimeUnit.MILLISECONDS.toNanos(100))).isNull();
        }
    }

    @Test
    void endsWatchesWhenMissedEventsWereCompacted() throws Exception {
        cache.consistent();
        var watch = watchOverACompaction();
        for (int again = 0; again < 20 && !watch.ended(); again++) {
            watch.close();
            watch = watchOverACompaction();
        }
        assertThat(watch.ended()).isTrue();
        assertThat(watch.poll(1)).isNull();
        assertThat(watch.caughtUpTo()).isZero();
        assertThat(names(cache.consistent(), all(""))).containsExactly("ns/a", "ns/b", "ns/c");
    }

    /** Retries if a slow host compacts only after the cache has reconnected. */
    private CacheWatcher watchOverACompaction() {
        var watch = cache.watch(all(""), 0);
        store.disconnect();
        put("ns/a", "red");
        store.compact(put("ns/b", "red"));
        put("ns/c", "red");
        awaitAll();
        return watch;
    }

    /** A store that reports progress before the events, as etcd 3.4.23 does after a restart. */
    private static final class EarlyProgressStore implements KeyValueStore {
        private final KeyValueStore store;
        private volatile Listener listener;

        EarlyProgressStore(KeyValueStore store) {
            this.store = store;
        }

        @Override
        public AutoCloseable watch(String prefix, long startRevision, Listener to) {
            listener = to;
            return () -> {};
        }

        @Override
        public void requestProgress() {
            if (listener != null) {
                listener.progress(store.currentRevision());
            }
        }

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
        public WriteOutcome put(String key, byte[] value, long expected) {
            return store.put(key, value, expected);
        }

        @Override
        public WriteOutcome putExpiring(String key, byte[] value, long expected, long ttl) {
            return store.putExpiring(key, value, expected, ttl);
        }

        @Override
        public WriteOutcome delete(String key, long expected) {
            return store.delete(key, expected);
        }

        @Override
        public void close() {}
    }

    @Test
    void acceptsEventsThatArriveAfterTheirProgressNotification() throws Exception {
        var hasty = new EarlyProgressStore(store);
        var behind =
                WatchCache.start(
                        hasty, new StoreRevisionReader(hasty), memory, PREFIX, this::decode);
        behind.any();
        while (hasty.listener == null) {
            Thread.onSpinWait();
        }
        long revision = put("ns/a", "red");
        behind.consistent();
        try (var watch = behind.watch(all(""), 0)) {
            var event = new KeyValueStore.Event.Put(store.get(PREFIX + "ns/a"), null);
            hasty.listener.events(revision, List.of(event));
            hasty.listener.events(revision, List.of(event));
            assertThat(next(watch)).isEqualTo("ADDED ns/a " + revision);
            assertThat(watch.idle()).isTrue();
            assertThat(names(behind.any(), all(""))).containsExactly("ns/a");
        }
        behind.close();
    }

    /** A watcher that builds its own view from the events it receives. */
    private static final class RecordingWatcher {
        final ObjectSelection selection;
        final CacheWatcher cacheWatcher;
        final Map<String, Long> view = new TreeMap<>();
        long last;

        RecordingWatcher(ObjectSelection selection, CacheWatcher cacheWatcher) {
            this.selection = selection;
            this.cacheWatcher = cacheWatcher;
            this.last = cacheWatcher.start();
            cacheWatcher.takeInitial().forEach(o -> view.put(o.key(), o.revision()));
        }

        void catchUp(long until) throws InterruptedException {
            while (cacheWatcher.caughtUpTo() < until) {
                DeliveredEvent delivery = cacheWatcher.poll(TimeUnit.MILLISECONDS.toNanos(20));
                if (delivery != null) {
                    accept(new String(delivery.event().frame(FORM), UTF_8).split(" "));
                }
            }
        }

        private void accept(String[] event) {
            String key = PREFIX + event[1];
            long revision = Long.parseLong(event[2]);
            assertThat(revision).as("order of events").isGreaterThan(last);
            last = revision;
            switch (event[0]) {
                case "ADDED" -> assertThat(view.put(key, revision)).as("added " + key).isNull();
                case "MODIFIED" ->
                        assertThat(view.put(key, revision)).as("modified " + key).isNotNull();
                default -> assertThat(view.remove(key)).as("deleted " + key).isNotNull();
            }
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {11, 12, 13})
    void showsEachWatcherExactlyWhatAListShows(long seed) throws Exception {
        var random = new SplittableRandom(seed);
        String[] colors = {"red", "blue", "green"};
        String[] selectors = {"", "color=red", "color!=red", "color in (red,blue)"};
        var followers = new ArrayList<RecordingWatcher>();
        var past = new TreeMap<Long, List<String>>();
        for (int step = 0; step < 600; step++) {
            String name = "ns" + random.nextInt(3) + "/o" + random.nextInt(12);
            if (random.nextInt(4) > 0 || store.get(PREFIX + name) == null) {
                put(name, colors[random.nextInt(3)]);
            } else {
                delete(name);
            }
            if (step % 60 == 0) {
                CacheSnapshot state = cache.consistent();
                past.put(state.revision(), names(state, all("")));
                ObjectSelection selection = all(selectors[random.nextInt(selectors.length)]);
                followers.add(
                        new RecordingWatcher(
                                selection, cache.watchWithState(selection, state.revision())));
            }
            if (random.nextInt(150) == 0) {
                store.disconnect();
            }
        }
        CacheSnapshot end = cache.consistent();
        for (RecordingWatcher recordingWatcher : followers) {
            recordingWatcher.catchUp(end.revision());
            var listed = new TreeMap<String, Long>();
            end.list(recordingWatcher.selection, "", 0)
                    .objects()
                    .forEach(object -> listed.put(object.key(), object.revision()));
            assertThat(recordingWatcher.view).isEqualTo(listed);
        }
        for (var moment : past.entrySet()) {
            assertThat(names(cache.exactly(moment.getKey()), all(""))).isEqualTo(moment.getValue());
        }
    }

    @Test
    void derivesEveryRetainedStateFromTheEvents() {
        var random = new SplittableRandom(1);
        var states = new LinkedHashMap<Long, List<CachedObject>>();
        cache.consistent();
        for (int i = 0; i < WatchEventHistory.MIN_EVENTS; i++) {
            String name = "ns/" + random.nextInt(8);
            long revision =
                    store.get(PREFIX + name) != null && random.nextBoolean()
                            ? delete(name)
                            : put(name, "c" + i);
            states.put(revision, cache.consistent().all(PREFIX));
        }

        states.forEach((revision, objects) ->
                assertThat(cache.exactly(revision).all(PREFIX)).isEqualTo(objects));
    }

    @Test
    void aPagedListOutlastsTheHistory() {
        long other = put("ns/a", "red");
        cache.consistent();
        put("ns/b", "red");
        var listed = cache.consistent();
        cache.retainForNextPage(listed);
        for (int i = 0; i <= WatchEventHistory.MAX_EVENTS; i++) {
            put("ns/c", "red");
        }
        awaitAll();

        assertThat(names(cache.exactly(listed.revision()), all("")))
                .containsExactly("ns/a", "ns/b");
        assertThat(cache.exactly(other)).isNull();
    }
}
