package dev.kaptan.state.store;

import static dev.kaptan.state.TestBytes.bytes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kaptan.state.log.ReplicatedLogException;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.ratis.TestRaftGroup;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Tests what a restarted member of three may serve before it has caught up with the others. */
@Tag("nightly")
class RestartedMemberTest {

    private static final byte[] KEY = bytes("k");

    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    @TempDir private Path directory;
    private TestRaftGroup<List<CommandOutcome>, StoreStateMachine> group;

    @AfterEach
    void stop() {
        group.close();
        executor.shutdownNow();
    }

    @Test
    void serializableReadsDoNotGoBackToTheLastSnapshot() throws IOException {
        group = new TestRaftGroup<>(directory, 32 << 20, StoreStateMachine::new);
        group.start("a", "b", "c");
        var written = put(store(group.leader()));
        for (var name : List.of("a", "b", "c")) {
            group.stop(name);
        }
        var restarted = group.restart("a");
        assertThat(restarted.host().store().revision())
                .as("what is in its log need not be committed")
                .isLessThan(written);
        var store = store(restarted);
        assertThatExceptionOfType(ReplicatedLogException.class).isThrownBy(store::readSerializable);
        group.restart("b");
        assertThat(store.readSerializable().revision()).isEqualTo(written);
        group.stop("b");
        assertThat(store.readSerializable().revision()).as("once it knows").isEqualTo(written);
    }

    private static long put(StateStore store) {
        return store.execute(new KvOperation.Put(KEY, KEY, 0, false, false, false)).revision();
    }

    private StateStore store(
            TestRaftGroup.RunningMember<List<CommandOutcome>, StoreStateMachine> member) {
        return new StateStore(member.log(), member.host(), executor);
    }
}
