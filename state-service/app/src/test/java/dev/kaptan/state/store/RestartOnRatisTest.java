package dev.kaptan.state.store;

import static dev.kaptan.state.TestBytes.bytes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.state.log.ReplicatedStateMachine;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.ratis.RatisLog;
import dev.kaptan.state.ratis.TestRatisLogs;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Tests that startup cost depends on the size of the data, not on the number of past changes. */
@Tag("nightly")
class RestartOnRatisTest {

    private static final int KEYS = 20;
    private static final int VALUE_BYTES = 20_000;
    private static final long SNAPSHOT_EVERY = 2 << 20;

    /** Covers the open log file, the log between two snapshots, two snapshots, and the reserve. */
    private static final long MAX_BYTES = 12 << 20;

    @TempDir private Path directory;

    @Test
    void replayStaysBoundedAfterALongHistory() throws Exception {
        long revision = write(1_200);
        assertThat(bytesOnDisk()).as("of 24 MB that were logged").isLessThan(MAX_BYTES);
        var host = new CountingStateMachine();
        try (var log = open(host)) {
            assertThat(log.status().appliedIndex()).isPositive();
            assertThat(host.replayed)
                    .as("entries replayed")
                    .isLessThan((int) (2 * SNAPSHOT_EVERY / VALUE_BYTES));
            assertThat(host.store.store().revision()).isEqualTo(revision);
            assertThat(host.store.store().view().keyCount()).isEqualTo(KEYS);
        }
    }

    private long write(int puts) throws Exception {
        var host = new StoreStateMachine();
        try (var log = open(host)) {
            var store = new StateStore(log, host, Runnable::run);
            for (int i = 0; i < puts; i++) {
                var key = bytes("key-" + i % KEYS);
                long revision =
                        store.execute(
                                        new KvOperation.Put(
                                                key, new byte[VALUE_BYTES], 0, false, false, false))
                                .revision();
                if (i % 50 == 49) {
                    store.execute(new StoreCommand.Compact(revision));
                }
            }
            awaitPurge();
            return host.store().revision();
        }
    }

    /** Snapshots and purges run concurrently with the writes. */
    private void awaitPurge() throws IOException, InterruptedException {
        Polling.await("the purge").until(() -> bytesOnDisk() < MAX_BYTES);
    }

    private long bytesOnDisk() throws IOException {
        try (var files = Files.walk(directory)) {
            return files.map(Path::toFile)
                    .filter(each -> each.isFile())
                    .mapToLong(each -> each.length())
                    .sum();
        }
    }

    private <R> RatisLog<R> open(ReplicatedStateMachine<R> host) throws IOException {
        return TestRatisLogs.open(directory, SNAPSHOT_EVERY, host);
    }

    private static final class CountingStateMachine
            implements ReplicatedStateMachine<List<CommandOutcome>> {

        private final StoreStateMachine store = new StoreStateMachine();
        private int replayed;

        @Override
        public List<CommandOutcome> apply(byte[] entry) {
            replayed++;
            return store.apply(entry);
        }

        @Override
        public FrozenState freeze() {
            return store.freeze();
        }

        @Override
        public void restore(InputStream snapshot) throws IOException {
            store.restore(snapshot);
        }
    }
}
