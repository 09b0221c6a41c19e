package dev.kaptan.gateway.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.storage.KeyValueStore.WriteOutcome;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.identity.StoreIdentity;
import dev.kaptan.etcd.api.CompactionRequest;
import dev.kaptan.etcd.api.KVGrpc;
import dev.kaptan.testing.Polling;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;

/**
 * Tests the etcd adapter beyond the store contract: broken connections, compaction and shared
 * leases.
 */
@EnabledIf(
        value = "dev.kaptan.gateway.etcd.EtcdProcess#installed",
        disabledReason = "no etcd on the PATH")
class EtcdStoreIT {

    @TempDir Path folder;
    private EtcdProcess etcd;
    private EtcdStore store;

    EtcdProcess start(Path data) throws IOException {
        return new EtcdProcess(data);
    }

    @BeforeEach
    void start() throws Exception {
        etcd = start(folder.resolve("data"));
        store = store(Duration.ofMinutes(1));
    }

    private EtcdStore store(Duration deadline) {
        return new EtcdStore(
                etcd.endpoints(), Clock.systemUTC(), new SimpleMeterRegistry(), deadline);
    }

    @AfterEach
    void stop() throws Exception {
        store.close();
        etcd.close();
    }

    private long put(String key, String value, long expected) {
        var outcome = store.put(key, value.getBytes(StandardCharsets.UTF_8), expected);
        return ((WriteOutcome.Done) outcome).revision();
    }

    private void compact(long revision) {
        var channel =
                ReconnectingChannel.of(
                                etcd.endpoints(), Executors.newVirtualThreadPerTaskExecutor())
                        .channel();
        KVGrpc.newBlockingStub(channel)
                .compact(CompactionRequest.newBuilder().setRevision(revision).build());
        channel.shutdownNow();
    }

    @Test
    void resumesReadsAndWritesAfterAStoreCrash() throws Exception {
        put("/a", "1", 0);
        etcd.crash();
        awaitAvailable();
        assertThat(store.get("/a")).isNotNull();
        assertThat(put("/b", "2", 0)).isGreaterThan(0);
    }

    /** Calls fail immediately if a restart takes longer than they wait for a connection. */
    private void awaitAvailable() {
        Polling.await("the store")
                .ignoreExceptionsInstanceOf(StoreException.class)
                .untilAsserted(store::currentRevision);
    }

    @Test
    void reportsAnUnavailableStore() throws Exception {
        etcd.kill();
        try (var hasty = store(Duration.ofSeconds(1))) {
            assertThatThrownBy(() -> hasty.get("/a"))
                    .isInstanceOfSatisfying(
                            StoreException.class,
                            e ->
                                    assertThat(e.reason())
                                            .isEqualTo(StoreException.Reason.UNAVAILABLE));
        }
    }

    @Test
    void resumesAWatchAfterACrash() throws Exception {
        var seen = new RecordingListener();
        long first = put("/pods/a", "1", 0);
        try (var watch = store.watch("/pods/", first, seen)) {
            assertThat(seen.next()).isEqualTo("put /pods/a 1");
            etcd.crash();
            awaitAvailable();
            long second = put("/pods/a", "2", first);
            assertThat(seen.next()).isEqualTo("put /pods/a 2 was 1");
            store.delete("/pods/a", second);
            assertThat(seen.next()).isEqualTo("delete /pods/a was 2");
        }
    }

    @Test
    void endsAWatchThatIsOvertakenByACompaction() throws Exception {
        long first = put("/a", "1", 0);
        long second = put("/a", "2", first);
        compact(second);
        var seen = new RecordingListener();
        try (var watch = store.watch("/", first, seen)) {
            assertThat(seen.next()).isEqualTo("failed COMPACTED");
        }
        assertThatThrownBy(() -> store.list("/", null, 0, first))
                .isInstanceOfSatisfying(
                        StoreException.class,
                        e -> assertThat(e.reason()).isEqualTo(StoreException.Reason.COMPACTED));
    }

    @Test
    void keepsWatchesSeparateOnOneStream() throws Exception {
        var pods = new RecordingListener();
        var nodes = new RecordingListener();
        long start = store.currentRevision() + 1;
        var podWatch = store.watch("/pods/", start, pods);
        try (var nodeWatch = store.watch("/nodes/", start, nodes)) {
            put("/nodes/n", "1", 0);
            put("/pods/p", "1", 0);
            assertThat(nodes.next()).isEqualTo("put /nodes/n 1");
            assertThat(pods.next()).isEqualTo("put /pods/p 1");
            podWatch.close();
            put("/pods/q", "1", 0);
            put("/nodes/m", "1", 0);
            assertThat(nodes.next()).isEqualTo("put /nodes/m 1");
        }
        put("/pods/r", "1", 0);
        long now = store.currentRevision();
        var later = new RecordingListener();
        try (var watch = store.watch("/pods/", now, later)) {
            assertThat(later.next()).isEqualTo("put /pods/r 1");
        }
    }

    @Test
    void reportsProgressToEveryWatch() throws Exception {
        var pods = new RecordingListener();
        var nodes = new RecordingListener();
        long now = put("/other", "1", 0);
        try (var podWatch = store.watch("/pods/", now, pods);
                var nodeWatch = store.watch("/nodes/", now, nodes)) {
            for (int i = 0; i < 100 && (pods.isEmpty() || nodes.isEmpty()); i++) {
                new DelayedProgressStore(store).requestProgress();
            }
            assertThat(List.of(pods.next(), nodes.next())).containsOnly("progress " + now);
        }
    }

    /** etcd 3.4.23 would report progress at once, ahead of the events that it has yet to read. */
    @Test
    void progressNeverOvertakesTheEventsOfAWatchThatIsBehind() throws Exception {
        long first = put("/pods/a", "1", 0);
        long last = put("/other", "1", 0);
        var seen = new RecordingListener();
        try (var _ = store.watch("/pods/", first, seen)) {
            Polling.await("a response")
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        store.requestProgress();
                        return !seen.isEmpty();
                    });
            assertThat(seen.next()).isEqualTo("put /pods/a 1");
            Polling.await("progress")
                    .until(() -> {
                        store.requestProgress();
                        return !seen.isEmpty();
                    });
            assertThat(seen.next()).isEqualTo("progress " + last);
        }
    }

    @Test
    void aCompactedWatchDoesNotEndTheOthers() throws Exception {
        long first = put("/a", "1", 0);
        long second = put("/a", "2", first);
        compact(second);
        var current = new RecordingListener();
        var late = new RecordingListener();
        try (var _ = store.watch("/", second + 1, current);
                var _ = store.watch("/", first, late)) {
            assertThat(late.next()).isEqualTo("failed COMPACTED");
            put("/b", "1", 0);
            assertThat(current.next()).isEqualTo("put /b 1");
        }
    }

    private boolean isCompacted(long revision) {
        try {
            store.list("/", null, 0, revision);
            return false;
        } catch (StoreException e) {
            return e.reason() == StoreException.Reason.COMPACTED;
        }
    }

    @Test
    void oneCompactorKeepsTheHistoryOfOneRoundAndAnotherSucceedsIt() {
        var first = store.compactor();
        var second = store.compactor();
        first.runRound();
        assertThat(store.get("compact_rev_key")).as("in an empty store").isNull();
        long old = put(StoreIdentity.KEY, "1", 0);
        first.runRound();
        second.runRound();
        long recent = put("/b", "1", 0);
        assertThat(isCompacted(old)).isFalse();

        first.runRound();
        second.runRound();
        assertThat(List.of(isCompacted(old), isCompacted(recent))).containsExactly(true, false);
        assertThat(store.get("compact_rev_key").value()).asString().isEqualTo("" + (old + 1));

        second.runRound();
        assertThat(isCompacted(recent)).isTrue();
    }

    @Test
    void deletesExpiredKeys() throws Exception {
        var seen = new RecordingListener();
        var created = store.putExpiring("/events/e", new byte[] {'1'}, 0, 1);
        assertThat(created).isInstanceOf(WriteOutcome.Done.class);
        try (var watch = store.watch("/events/", ((WriteOutcome.Done) created).revision(), seen)) {
            assertThat(seen.next()).isEqualTo("put /events/e 1");
            assertThat(seen.next()).isEqualTo("delete /events/e was 1");
        }
    }
}
