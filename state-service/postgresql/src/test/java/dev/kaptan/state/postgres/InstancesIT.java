package dev.kaptan.state.postgres;

import static dev.kaptan.state.TestBytes.bytes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kaptan.state.auth.AuthChange;
import dev.kaptan.state.mvcc.Alarms;
import dev.kaptan.state.mvcc.KeyRange;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.RequestRejectedException;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.store.CommandOutcome;
import dev.kaptan.state.store.StoreStateMachine;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Tests several instances on one database. */
@Tag("nightly")
@NeedsPostgres
class InstancesIT {

    private static final int WRITES = 200;

    private final String schema = PostgresServer.newSchema();
    private final List<TestStoreInstance> started = new ArrayList<>();

    @AfterEach
    void stop() {
        started.forEach(TestStoreInstance::close);
    }

    @Test
    void watchesOnAnyInstanceSeeAllWritesInOrderExactlyOnce() throws Exception {
        var a = start("a");
        var b = start("b");
        try (var atA = new EventCollector(a);
                var atB = new EventCollector(b)) {
            inParallel(() -> putMany(a, "a"), () -> putMany(b, "b"), () -> putMany(b, "c"));
            Polling.await("the condition")
                    .until(() ->
                            atA.seen().size() == 3 * WRITES && atB.seen().size() == 3 * WRITES);
            assertThat(atA.seen()).isEqualTo(atB.seen());
            assertThat(atA.seen().stream().map(each -> Long.parseLong(each.split(" ")[0])))
                    .containsExactlyElementsOf(
                            LongStream.range(2, 2 + 3 * WRITES).boxed().toList());
        }
    }

    @Test
    void aReadSeesWritesAcknowledgedByAnotherInstance() throws Exception {
        var a = start("a");
        var b = start("b");
        for (int i = 0; i < 100; i++) {
            var writer = i % 2 == 0 ? a : b;
            var reader = i % 2 == 0 ? b : a;
            long revision = writer.put("k", "" + i);
            var read = reader.store().read();
            assertThat(read.revision()).isGreaterThanOrEqualTo(revision);
            assertThat(
                            TestStoreInstance.text(
                                    TestStoreInstance.entries(read, "k").getFirst().value()))
                    .isEqualTo("" + i);
        }
    }

    @Test
    void pollingFindsEntriesWithoutANotification() throws Exception {
        var a = start("a");
        try (var eventCollector = new EventCollector(a)) {
            a.put("k", "1");
            try (var connection = PostgresServer.shared().connect(schema);
                    var statement = connection.createStatement()) {
                statement.execute(
                        "INSERT INTO revision VALUES"
                                + " (3, 0, 'k', 'unannounced', 2, 2, 0, false, 2);"
                                + " INSERT INTO batch SELECT index + 1, '"
                                + UUID.randomUUID()
                                + "', 3, 0 FROM batch ORDER BY index DESC LIMIT 1");
            }
            Polling.await("the condition").until(() -> eventCollector.seen().size() == 2);
            assertThat(eventCollector.seen()).containsExactly("2 k=1", "3 k=unannounced");
        }
    }

    @Test
    void oneOfSeveralConcurrentInstancesMigratesAnEmptyDatabase() throws Exception {
        var starting =
                inParallel(() -> start("a"), () -> start("b"), () -> start("c"), () -> start("d"));
        for (var instance : starting) {
            assertThat(instance.put("from/" + instance.log().status().self().name(), "1"))
                    .isPositive();
        }
        assertThat(TestStoreInstance.entries(starting.getFirst().store().read(), "from/"))
                .hasSize(4);
        Polling.await("the condition")
                .until(() -> starting.getFirst().log().status().members().size() == 4);
    }

    @Test
    void anotherInstanceBecomesLeaderWhenTheLeaderLeaves() throws Exception {
        var a = start("a");
        var b = start("b");
        assertThat(a.log().status().isLeader()).isTrue();
        assertThat(b.log().status().isLeader()).isFalse();
        assertThat(b.log().status().leader()).isEqualTo(a.log().status().self().id());
        long term = a.log().term();
        a.close();
        Polling.await("the condition").until(() -> b.log().status().isLeader());
        assertThat(b.log().term()).isGreaterThan(term);
    }

    @Test
    void rejectsADuplicateInstanceName() throws Exception {
        start("a");
        assertThatExceptionOfType(DuplicateInstanceNameException.class)
                .isThrownBy(() -> start("a"))
                .withMessage("another instance uses the name 'a'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aLeaderThatFallsSilentIsReplacedUnderAnyName(String successor) throws Exception {
        try (var network = PostgresServer.shared().newProxy()) {
            var lost =
                    TestStoreInstance.start(PostgresServer.settings(network.port(), schema, "a"));
            started.add(lost);
            lost.put("/key", "value");
            network.partition();

            var next = start(successor);

            Polling.await("the condition").until(() -> next.log().status().isLeader());
            next.put("/key", "next");
        }
    }

    @Test
    void terminatedConnectionsAreReplacedAndMissNothing() throws Exception {
        var a = start("a");
        var b = start("b");
        try (var eventCollector = new EventCollector(b)) {
            for (int round = 1; round <= 5; round++) {
                a.put("k", "" + round);
                terminateSession("b");
                b.put("l", "" + round);
            }
            Polling.await("the condition").until(() -> eventCollector.seen().size() == 10);
            Polling.await("the condition").until(() -> b.log().status().leader() != 0);
        }
    }

    @Test
    void leasesCanBeRenewedOnAnyInstanceAndExpireOtherwise() throws Exception {
        var leader = start("a");
        var other = start("b");
        other.store().execute(new StoreCommand.LeaseGrant(7, 5));
        other.put("leased", "1", 7);
        for (int i = 0; i < 20; i++) {
            assertThat(other.leases().keepAlive(7)).isEqualTo(5);
            Thread.sleep(300);
            assertThat(leader.leases().expired()).isEmpty();
        }
        assertThat(leader.leases().remainingSeconds(7)).isBetween(0L, 5L);
        Polling.await("the condition").until(() -> leader.leases().expired().equals(List.of(7L)));
        assertThat(other.leases().keepAlive(7)).as("it is over").isNull();
        leader.store().execute(new StoreCommand.LeaseRevoke(7));
        assertThat(TestStoreInstance.entries(other.store().read(), "leased")).isEmpty();
        assertThat(other.leases().remainingSeconds(7)).isNull();
        assertThat(leader.leases().expired()).isEmpty();
    }

    @Test
    void aNewLeaseCanBeRenewedImmediatelyOnAnotherInstance() throws Exception {
        var a = start("a");
        var b = start("b");
        for (long id = 1; id <= 50; id++) {
            a.store().execute(new StoreCommand.LeaseGrant(id, 60));
            assertThat(b.leases().keepAlive(id)).isEqualTo(60);
        }
        assertThat(b.leases().keepAlive(99)).isNull();
    }

    @Test
    void compactionDeletesOnlySupersededRows() throws Exception {
        var a = start("a");
        for (int i = 0; i < 100; i++) {
            a.put("k" + i % 10, "" + i);
        }
        var doomed = new KeyRange(bytes("k5"), bytes("k6"));
        a.store().execute(new KvOperation.Delete(doomed, false));
        long compacted = a.put("last", "1");
        var before = TestStoreInstance.entries(a.store().read(), "");
        a.store().execute(new StoreCommand.Compact(compacted));
        a.log().snapshot();
        assertThat(count("revision")).as("nine keys and the last").isEqualTo(10);
        assertThatExceptionOfType(RequestRejectedException.class)
                .isThrownBy(() -> a.store().local().events(compacted - 1, event -> {}));
        var fresh = start("fresh");
        assertThat(TestStoreInstance.entries(fresh.store().readLocally(), ""))
                .usingRecursiveComparison()
                .isEqualTo(before);
        assertThat(fresh.content()).isEqualTo(a.content());
    }

    @Test
    void anInstanceThatMissedACompactionReloads() throws Exception {
        var a = start("a");
        var settings = PostgresServer.shared().settings(schema, "late");
        var database = new PostgresDatabase(settings, new OwnConnections(settings));
        var host = new StoreStateMachine();
        var replica = new InMemoryReplica(host, database);
        Runnable catchUp =
                () ->
                        database.read(() -> {
                            replica.catchUp(database.repository(LogEntryRepository.class).newest());
                            return true;
                        });
        a.put("k", "1");
        catchUp.run();
        var first = host.store();
        a.put("k", "2");
        catchUp.run();
        assertThat(host.store()).isSameAs(first);
        a.put("k", "3");
        a.store().execute(new StoreCommand.Compact(a.put("k", "4")));
        a.log().snapshot();
        a.put("k", "5");
        catchUp.run();
        assertThat(host.store()).isNotSameAs(first);
        assertThat(TestStoreInstance.entries(host.store().view(), "k").getFirst().version())
                .isEqualTo(5);
        database.close();
    }

    @Test
    void usersAlarmsAndTokensAreSharedByAllInstances() throws Exception {
        var a = start("a");
        var heard = new TestStoreInstance.RecordingListener();
        var b = TestStoreInstance.start(PostgresServer.shared().settings(schema, "b"), heard);
        started.add(b);
        var alarm = new Alarms.Alarm(7, Alarms.AlarmKind.NO_SPACE);
        var commands =
                List.of(
                        new StoreCommand.ChangeAuth(new AuthChange.AddUser("root", "hash")),
                        new StoreCommand.ChangeAuth(new AuthChange.AddRole("root")),
                        new StoreCommand.ChangeAuth(new AuthChange.GrantRole("root", "root")),
                        new StoreCommand.ChangeAuth(new AuthChange.Enable()),
                        new StoreCommand.SetAlarm(alarm, true));
        commands.forEach(a.store()::execute);
        var token =
                new StoreCommand.IssueToken(
                        "root", "secret", a.store().read().auth().revision(), 1);
        a.store().execute(token);
        b.log().barrier();
        assertThat(heard.commands()).containsAll(commands).endsWith(token);
        assertThat(b.store().readLocally().alarms().active()).containsExactly(alarm);
        assertThat(b.store().readLocally().auth().enabled()).isTrue();
        assertThat(b.content()).isEqualTo(a.content());
        assertThat(start("fresh").content()).isEqualTo(a.content());
    }

    @Test
    void aRejectedCommandReturnsItsErrorAndWritesNothing() throws Exception {
        var a = start("a");
        long entries = count("batch");
        assertThatExceptionOfType(RequestRejectedException.class)
                .isThrownBy(() -> a.store().execute(new StoreCommand.LeaseRevoke(1)));
        assertThat(count("batch")).isEqualTo(entries);
    }

    private void terminateSession(String name) throws SQLException {
        try (var connection = PostgresServer.shared().connect(schema);
                var statement =
                        connection.prepareStatement(
                                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                                        + " WHERE application_name = ?")) {
            statement.setString(1, "kaptan-state " + name);
            statement.execute();
        }
    }

    private long count(String table) throws SQLException {
        try (var connection = PostgresServer.shared().connect(schema);
                var statement = connection.createStatement();
                var rows = statement.executeQuery("SELECT count(*) FROM " + table)) {
            rows.next();
            return rows.getLong(1);
        }
    }

    private TestStoreInstance start(String name) throws IOException {
        var instance = TestStoreInstance.start(PostgresServer.shared().settings(schema, name));
        synchronized (started) {
            started.add(instance);
        }
        return instance;
    }

    private static CommandOutcome putMany(TestStoreInstance instance, String prefix) {
        IntStream.range(0, WRITES).forEach(i -> instance.put(prefix + i % 7, "" + i));
        return null;
    }

    @SafeVarargs
    private static <T> List<T> inParallel(Callable<T>... work) throws Exception {
        var results = new ArrayList<T>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<T> each : threads.invokeAll(List.of(work))) {
                results.add(each.get());
            }
        }
        return results;
    }
}
