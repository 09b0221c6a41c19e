package dev.kaptan.state.store;

import static dev.kaptan.state.TestBytes.bytes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.state.log.InMemoryLog;
import dev.kaptan.state.log.ReplicatedStateMachine;
import dev.kaptan.state.mvcc.KeyRange;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.RangeSort;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;

/** Tests reads while a write is waiting for the disk. */
@Timeout(60)
class SlowDiskTest {

    private static final byte[] KEY = bytes("key");
    private static final KvOperation.Range GET =
            new KvOperation.Range(
                    KeyRange.single(KEY),
                    0,
                    0,
                    RangeSort.NONE,
                    false,
                    false,
                    KvOperation.RevisionBounds.NONE);

    private final CountDownLatch written = new CountDownLatch(1);
    private final CountDownLatch disk = new CountDownLatch(1);
    private final StoreStateMachine host = new StoreStateMachine();

    @Test
    void readsRespondAndDoNotSeeThePendingWrite() throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var log =
                    new InMemoryLog<>(new BlockingStateMachine(), new InMemoryLog.SimulatedDisk());
            var store = new StateStore(log, host, threads);
            var put = threads.submit(() -> store.execute(put()));
            written.await();
            assertThat(store.read().range(GET).entries()).isEmpty();
            assertThat(store.readLocally().range(GET).entries()).isEmpty();
            assertThat(put.isDone()).isFalse();
            disk.countDown();
            put.get();
            assertThat(store.read().range(GET).entries()).hasSize(1);
        }
    }

    private static KvOperation.Put put() {
        return new KvOperation.Put(KEY, KEY, 0, false, false, false);
    }

    /** Applies an entry only after the simulated disk write completes. */
    private final class BlockingStateMachine
            implements ReplicatedStateMachine<List<CommandOutcome>> {

        @Override
        public List<CommandOutcome> apply(byte[] entry) {
            written.countDown();
            try {
                disk.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            return host.apply(entry);
        }

        @Override
        public FrozenState freeze() {
            return host.freeze();
        }

        @Override
        public void restore(InputStream snapshot) throws IOException {
            host.restore(snapshot);
        }
    }
}
