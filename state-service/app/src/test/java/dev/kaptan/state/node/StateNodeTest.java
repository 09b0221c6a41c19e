package dev.kaptan.state.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

@Timeout(60)
class StateNodeTest {

    private static final int LEASES = 500;

    @TempDir private Path directory;

    @Test
    void aCleanStopTakesASnapshotFromWhichTheNextStartContinues() throws Exception {
        long applied;
        try (var running = TestStateNode.start(directory)) {
            running.node().store().execute(new StoreCommand.LeaseGrant(1, 3600));
            applied = running.node().store().status().appliedIndex();
        }

        try (var files = Files.walk(directory)) {
            assertThat(
                            files.map(file -> file.getFileName().toString())
                                    .filter(name -> name.matches("snapshot\\.\\d+_\\d+"))
                                    .map(name -> Long.parseLong(name.split("_")[1])))
                    .singleElement()
                    .matches(index -> index >= applied, "covers entry " + applied);
        }
        try (var again = TestStateNode.start(directory)) {
            assertThat(again.node().leases()).isOne();
        }
    }

    @Test
    void revokesLeasesThatExpireTogetherInOneEntryAndCountsIt() throws Exception {
        try (var running = TestStateNode.start(directory)) {
            var store = running.node().store();
            var entries = new AtomicInteger();
            store.activity().onCommit(nanos -> entries.incrementAndGet());
            for (long id = 1; id <= LEASES; id++) {
                store.execute(new StoreCommand.LeaseGrant(id, 1));
            }
            long granted = store.status().appliedIndex();
            // The appending thread updates the counter shortly after the entry is applied.
            Polling.await("expiry")
                    .until(() -> running.node().leases() == 0 && entries.get() > LEASES);
            assertThat(store.status().appliedIndex() - granted).isLessThan(LEASES / 10);
            assertThat(entries).hasValueGreaterThan(LEASES);
        }
    }
}
