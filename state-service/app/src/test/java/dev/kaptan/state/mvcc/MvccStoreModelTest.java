package dev.kaptan.state.mvcc;

import static dev.kaptan.state.TestBytes.bytes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.state.codec.BytesReader;
import dev.kaptan.state.codec.BytesWriter;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Compares the store with the reference model over random histories. Each command is encoded and
 * decoded first.
 */
class MvccStoreModelTest {

    private final ReferenceModel model = new ReferenceModel();
    private MvccStore store = new MvccStore();
    private SplittableRandom random = new SplittableRandom();

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void matchesTheReferenceModel(long seed) throws IOException {
        random = new SplittableRandom(seed);
        for (int step = 0; step < 600; step++) {
            applyRandomCommand();
            assertThat(store.revision()).isEqualTo(model.revision());
            assertThat(store.compactedRevision()).isEqualTo(model.compacted());
            read();
            if (step % 100 == 99) {
                assertEventsExplainEveryRevision();
                store = reread(store);
            }
        }
    }

    @Test
    void readsEveryRevisionOfAHistoryWithSeveralCheckpoints() throws IOException {
        random = new SplittableRandom(11);
        for (int round = 0; round < 3; round++) {
            for (int i = 0; i < 2 * RevisionHistory.EVENTS_PER_CHECKPOINT; i++) {
                switch (random.nextInt(6)) {
                    case 0 -> delete();
                    case 1 -> transact();
                    default -> put();
                }
                read();
            }
            assertEventsExplainEveryRevision();
            store = round == 1 ? reread(store) : store;
            compact();
        }
    }

    private void applyRandomCommand() {
        switch (random.nextInt(20)) {
            case 0 -> grant();
            case 1 -> revoke();
            case 2 -> compact();
            case 3, 4, 5 -> delete();
            case 6, 7, 8, 9 -> transact();
            default -> put();
        }
    }

    private void put() {
        var key = key();
        var value = "v" + random.nextInt(1_000);
        long lease = random.nextInt(4) == 0 ? 1 + random.nextInt(5) : 0;
        var rejectedException = model.put(key, value, lease);
        assertOutcome(
                new KvOperation.Put(bytes(key), bytes(value), lease, true, false, false),
                rejectedException);
    }

    private void delete() {
        var from = key();
        var to = random.nextBoolean() ? null : key();
        var range =
                to == null ? KeyRange.single(bytes(from)) : new KeyRange(bytes(from), bytes(to));
        long expected = model.delete(from, to == null ? from + "\0" : to);
        var result =
                (CommandResult.Delete) store.apply(encoded(new KvOperation.Delete(range, true)));
        assertThat(result.deleted()).isEqualTo(expected);
        assertThat(result.previous()).hasSize((int) expected);
    }

    private void transact() {
        var guard = key();
        var entry = model.at(model.revision()).get(guard);
        long expected = random.nextInt(3) == 0 || entry == null ? 0 : entry.mod();
        var pairs = new TreeMap<String, String>();
        for (int i = random.nextInt(4); i > 0; i--) {
            pairs.put(key(), "t" + i);
        }
        var puts = new ArrayList<KvOperation>();
        pairs.forEach((key, value) -> puts.add(put(key, value)));
        var comparison =
                new TxnComparison(
                        KeyRange.single(bytes(guard)),
                        TxnComparison.Relation.EQUAL,
                        new TxnComparison.Operand.ModRevision(expected));
        boolean done = model.putAllIf(guard, expected, pairs);
        var result =
                (CommandResult.Txn)
                        store.apply(
                                encoded(
                                        new KvOperation.Txn(
                                                List.of(comparison), puts, List.of(get(guard)))));
        assertThat(result.succeeded()).isEqualTo(done);
    }

    private void grant() {
        long id = 1 + random.nextInt(5);
        assertOutcome(new StoreCommand.LeaseGrant(id, 60), model.grant(id, 60));
    }

    private void revoke() {
        long id = 1 + random.nextInt(5);
        assertOutcome(new StoreCommand.LeaseRevoke(id), model.revoke(id));
    }

    private void compact() {
        long revision = random.nextLong(model.compacted(), model.revision() + 2);
        assertOutcome(new StoreCommand.Compact(revision), model.compact(revision));
    }

    private void assertOutcome(
            StoreCommand command, RequestRejectedException.@Nullable Reason expected) {
        RequestRejectedException.Reason actual = null;
        try {
            store.apply(encoded(command));
        } catch (RequestRejectedException rejectedException) {
            actual = rejectedException.reason();
        }
        assertThat(actual).as("%s", command).isEqualTo(expected);
    }

    private void read() {
        long revision = random.nextLong(Math.max(1, model.compacted()), model.revision() + 1);
        var from = key();
        var to = random.nextBoolean() ? null : key();
        int limit = random.nextInt(4);
        var expected = ReferenceModel.slice(model.at(revision), from, to);
        var range = new KeyRange(bytes(from), to == null ? null : bytes(to));
        var result = store.view().range(query(range, limit, revision));
        assertThat(result.count()).isEqualTo(expected.size());
        assertThat(result.more()).isEqualTo(limit > 0 && expected.size() > limit);
        var pairs =
                expected.entrySet().stream().limit(limit == 0 ? Long.MAX_VALUE : limit).toList();
        assertThat(result.entries()).hasSameSizeAs(pairs);
        for (int i = 0; i < pairs.size(); i++) {
            assertSame(result.entries().get(i), pairs.get(i).getKey(), pairs.get(i).getValue());
        }
        assertThat(store.view().leases()).containsExactlyElementsOf(model.leases().keySet());
        for (long id : model.leases().keySet()) {
            assertThat(store.view().keysOfLease(id).stream().map(MvccStoreModelTest::text))
                    .containsExactlyElementsOf(model.keysOfLease(id));
        }
    }

    /** Applying a revision's events to the previous keys must yield that revision's keys. */
    private void assertEventsExplainEveryRevision() {
        for (long number = store.compactedRevision() + 1; number <= store.revision(); number++) {
            var keys = new TreeMap<>(model.at(number - 1));
            var expected = model.at(number);
            store.events(
                    number,
                    event -> {
                        var entry = event.entry();
                        var key = text(entry.key());
                        if (event instanceof KeyEvent.Put) {
                            keys.put(key, toModelEntry(entry));
                        } else {
                            keys.remove(key);
                        }
                    });
            assertThat(keys).isEqualTo(expected);
        }
    }

    private static MvccStore reread(MvccStore store) throws IOException {
        var bytes = new ByteArrayOutputStream();
        StoreSnapshot.of(store).writeTo(bytes);
        var reread = SnapshotReader.read(new ByteArrayInputStream(bytes.toByteArray()));
        assertThat(reread.size().live()).isEqualTo(store.size().live());
        return reread;
    }

    private static StoreCommand encoded(StoreCommand command) {
        var out = new BytesWriter(16);
        new CommandEncoder(out).write(command);
        return new CommandDecoder(new BytesReader(out.toByteArray())).read();
    }

    private static void assertSame(KeyValue actual, String key, ReferenceModel.Entry expected) {
        assertThat(text(actual.key())).isEqualTo(key);
        assertThat(toModelEntry(actual)).isEqualTo(expected);
    }

    private static ReferenceModel.Entry toModelEntry(KeyValue entry) {
        return new ReferenceModel.Entry(
                text(entry.value()),
                entry.createRevision(),
                entry.modRevision(),
                entry.version(),
                entry.lease());
    }

    private static KvOperation.Put put(String key, String value) {
        return new KvOperation.Put(bytes(key), bytes(value), 0, false, false, false);
    }

    private static KvOperation.Range get(String key) {
        return query(KeyRange.single(bytes(key)), 0, 0);
    }

    private static KvOperation.Range query(KeyRange range, long limit, long revision) {
        return new KvOperation.Range(
                range,
                limit,
                revision,
                RangeSort.NONE,
                false,
                false,
                KvOperation.RevisionBounds.NONE);
    }

    private String key() {
        return "k" + (char) ('a' + random.nextInt(8)) + (random.nextBoolean() ? "" : "x");
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
