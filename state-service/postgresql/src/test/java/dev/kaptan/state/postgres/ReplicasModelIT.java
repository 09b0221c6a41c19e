package dev.kaptan.state.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.state.mvcc.Alarms;
import dev.kaptan.state.mvcc.KeyRange;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.RangeSort;
import dev.kaptan.state.mvcc.RequestRejectedException;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.mvcc.TxnComparison;
import dev.kaptan.state.store.CommandOutcome;
import dev.kaptan.state.store.StoreStateMachine;

import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends random commands to two instances and to a reference store without a database. Their results
 * and contents must match, as must what a third instance loads from the tables.
 */
@Tag("nightly")
@NeedsPostgres
class ReplicasModelIT {

    private static final int COMMANDS = 300;

    private static final AtomicInteger RUNS = new AtomicInteger();

    private final long seed = Long.getLong("kaptan.seed", RUNS.incrementAndGet());
    private final SplittableRandom random = new SplittableRandom(seed);
    private final String schema = PostgresServer.newSchema();

    @RepeatedTest(3)
    void replicasMatchAStoreWithoutADatabase() throws Exception {
        System.out.println("seed: -Dkaptan.seed=" + seed);
        var alone = new MvccStore();
        var server = PostgresServer.shared();
        try (var a = TestStoreInstance.start(server.settings(schema, "a"));
                var b = TestStoreInstance.start(server.settings(schema, "b"))) {
            for (int i = 0; i < COMMANDS; i++) {
                var command = command(alone.revision());
                var at = random.nextBoolean() ? a : b;
                assertThat(execute(at, command))
                        .as("command %d with seed %d: %s", i, seed, command)
                        .usingRecursiveComparison()
                        .isEqualTo(execute(alone, command));
                if (random.nextInt(40) == 0) {
                    at.log().snapshot();
                }
            }
            a.log().barrier();
            b.log().barrier();
            try (var fresh = TestStoreInstance.start(server.settings(schema, "fresh"))) {
                assertThat(b.content()).as("seed %d", seed).isEqualTo(a.content());
                assertThat(fresh.content()).as("seed %d", seed).isEqualTo(a.content());
            }
            var expected = new StoreStateMachine();
            expected.replace(alone);
            assertThat(a.content())
                    .as("seed %d", seed)
                    .isEqualTo(
                            new TestStoreInstance(expected, a.hub(), a.log(), a.leases(), a.store())
                                    .content());
        }
    }

    private static Object execute(TestStoreInstance instance, StoreCommand command) {
        try {
            return instance.store().execute(command);
        } catch (RequestRejectedException rejectedException) {
            return rejectedException.reason();
        }
    }

    private static Object execute(MvccStore store, StoreCommand command) {
        try {
            var result = store.apply(command);
            return new CommandOutcome.Succeeded(store.revision(), result);
        } catch (RequestRejectedException rejectedException) {
            return rejectedException.reason();
        }
    }

    private StoreCommand command(long revision) {
        return switch (random.nextInt(13)) {
            case 0 -> new StoreCommand.LeaseGrant(random.nextLong(1, 5), 60);
            case 1 -> new StoreCommand.LeaseRevoke(random.nextLong(1, 5));
            case 2 -> new StoreCommand.Compact(random.nextLong(revision + 2));
            case 3, 4 -> delete();
            case 12 ->
                    new StoreCommand.SetAlarm(
                            new Alarms.Alarm(random.nextLong(3), Alarms.AlarmKind.NO_SPACE),
                            random.nextInt(4) == 0);
            case 5, 6, 7 -> transaction();
            default -> put();
        };
    }

    private KvOperation.Put put() {
        return put(key());
    }

    private KvOperation.Put put(byte[] key) {
        var value = new byte[random.nextInt(3) == 0 ? 5_000 : random.nextInt(20)];
        random.nextBytes(value);
        long lease = random.nextInt(3) == 0 ? random.nextLong(1, 5) : 0;
        return new KvOperation.Put(
                key, value, lease, random.nextBoolean(), random.nextInt(8) == 0, false);
    }

    private KvOperation.Delete delete() {
        return new KvOperation.Delete(range(), random.nextBoolean());
    }

    private KvOperation.Txn transaction() {
        var condition =
                new TxnComparison(
                        KeyRange.single(key()),
                        TxnComparison.Relation.GREATER,
                        new TxnComparison.Operand.Version(random.nextLong(4)));
        var success = new ArrayList<KvOperation>();
        for (int i = random.nextInt(4); i > 0; i--) {
            success.add(put(new byte[] {(byte) (200 + i)}));
        }
        return new KvOperation.Txn(List.of(condition), success, List.of(delete(), read()));
    }

    private KvOperation.Range read() {
        return new KvOperation.Range(
                range(), 0, 0, RangeSort.NONE, false, false, KvOperation.RevisionBounds.NONE);
    }

    private KeyRange range() {
        return random.nextBoolean() ? KeyRange.single(key()) : new KeyRange(key(), key());
    }

    /** Returns keys with arbitrary bytes, including one too long for a database index. */
    private byte[] key() {
        int which = random.nextInt(12);
        return which == 11 ? new byte[9_000] : new byte[] {(byte) (which * 23), (byte) which};
    }
}
