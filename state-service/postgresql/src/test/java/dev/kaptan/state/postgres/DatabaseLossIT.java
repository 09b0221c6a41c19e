package dev.kaptan.state.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kaptan.state.log.ReplicatedLogException;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Kills the database under load and restarts it. */
@Tag("nightly")
@NeedsPostgres
class DatabaseLossIT {

    private static final int CLIENTS = 4;
    private static final int ROUNDS = 3;
    private static final int WRITES = 150;
    private static final int LONGER_THAN_TIMEOUT = 4_000;

    private final String schema = PostgresServer.newSchema();
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
    private final Set<String> rejected = ConcurrentHashMap.newKeySet();
    private final Set<String> unknown = ConcurrentHashMap.newKeySet();
    private volatile boolean stopped;

    @Test
    void noAcknowledgedWriteIsLostAndNoRejectedWriteAppears() throws Exception {
        try (var server = PostgresServer.start();
                var a = TestStoreInstance.start(withShortTimeout(server, "a"));
                var b = TestStoreInstance.start(withShortTimeout(server, "b"));
                var atA = new EventCollector(a);
                var atB = new EventCollector(b)) {
            var writers = new ArrayList<Future<?>>();
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                for (int client = 0; client < CLIENTS; client++) {
                    var name = "c" + client;
                    var instance = client % 2 == 0 ? a : b;
                    writers.add(threads.submit(() -> write(instance, name)));
                }
                for (int round = 1; round <= ROUNDS; round++) {
                    awaitWrites(round * WRITES);
                    server.kill();
                    Thread.sleep(round == ROUNDS ? LONGER_THAN_TIMEOUT : 300);
                    server.restart();
                }
                awaitWrites((ROUNDS + 1) * WRITES);
                stopped = true;
            }
            for (var writer : writers) {
                writer.get();
            }
            Polling.await("the condition").until(() -> canRead(a) && canRead(b));
            assertHistory(a, atA, b, atB);
        }
    }

    @Test
    void servesOnlySerializableReadsDuringAnOutageAndThenRecovers() throws Exception {
        try (var server = PostgresServer.start();
                var a = TestStoreInstance.start(withShortTimeout(server, "a"))) {
            a.put("k", "1");
            server.kill();
            assertThatExceptionOfType(ReplicatedLogException.class)
                    .isThrownBy(() -> a.put("k", "2"));
            assertThatExceptionOfType(ReplicatedLogException.class)
                    .isThrownBy(() -> a.store().read())
                    .returns(
                            ReplicatedLogException.Reason.NO_LEADER,
                            ReplicatedLogException::reason);
            assertThatExceptionOfType(ReplicatedLogException.class)
                    .isThrownBy(() -> a.leases().remainingSeconds(1));
            assertThat(a.leases().expired()).isEmpty();
            assertThat(TestStoreInstance.entries(a.store().readLocally(), "k")).hasSize(1);
            Polling.await("the condition").until(() -> a.log().status().leader() == 0);
            server.restart();
            Polling.await("the condition").until(() -> a.log().status().isLeader());
            long revision = a.put("k", "3");
            assertThat(a.store().read().revision()).isEqualTo(revision);
        }
    }

    /**
     * Returns whether the instance has reconnected. The other instance's writes alone may have
     * reached the target count.
     */
    private static boolean canRead(TestStoreInstance instance) {
        try {
            instance.store().read();
            return true;
        } catch (ReplicatedLogException notYet) {
            return false;
        }
    }

    private void write(TestStoreInstance instance, String client) {
        for (int i = 0; !stopped; i++) {
            var key = client + "/" + i;
            try {
                acknowledged.put(key, instance.put(key, "v"));
            } catch (ReplicatedLogException e) {
                (e.reason() == ReplicatedLogException.Reason.NO_LEADER ? rejected : unknown)
                        .add(key);
            }
        }
    }

    private void assertHistory(
            TestStoreInstance a, EventCollector atA, TestStoreInstance b, EventCollector atB)
            throws Exception {
        var view = a.store().read();
        b.store().read();
        var present = new HashSet<String>();
        for (var entry : TestStoreInstance.entries(view, "c")) {
            var key = TestStoreInstance.text(entry.key());
            present.add(key);
            var revision = acknowledged.get(key);
            if (revision == null) {
                assertThat(unknown).as("not acknowledged, but there").contains(key);
            } else {
                assertThat(entry.modRevision()).as(key).isEqualTo(revision);
            }
        }
        assertThat(present).containsAll(acknowledged.keySet());
        assertThat(rejected).isNotEmpty().noneMatch(present::contains);
        Polling.await("the condition")
                .until(() ->
                        atA.seen().size() == present.size() && atB.seen().size() == present.size());
        assertThat(atA.seen()).isEqualTo(atB.seen()).doesNotHaveDuplicates();
        assertThat(b.content()).isEqualTo(a.content());
    }

    private void awaitWrites(int count) throws InterruptedException {
        Polling.await(count + " writes").until(() -> acknowledged.size() >= count);
        assertThat(acknowledged).hasSizeGreaterThanOrEqualTo(count);
    }

    /** Uses a timeout short enough that some writes are rejected. */
    private PostgresSettings withShortTimeout(PostgresServer server, String name) {
        var settings = server.settings(schema, name);
        return new PostgresSettings(
                settings.url(),
                settings.username(),
                settings.password(),
                settings.schema(),
                settings.name(),
                settings.address(),
                Duration.ofSeconds(2),
                settings.pollInterval());
    }
}
