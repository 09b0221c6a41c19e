package dev.kaptan.state.ratis;

import dev.kaptan.state.log.RecordingStateMachine;
import dev.kaptan.state.log.ReplicatedLog;
import dev.kaptan.state.log.ReplicatedLogContract;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

/** The contract on one of three members, of which the other two go on while it restarts. */
@Tag("proof")
class ThreeMemberRatisLogTest extends ReplicatedLogContract {

    @TempDir private Path directory;
    private TestRaftGroup<Integer, RecordingStateMachine> group;

    @Override
    protected ReplicatedLog<Integer> open(RecordingStateMachine machine) throws IOException {
        if (group == null) {
            group = new TestRaftGroup<>(directory, 4 << 20, RecordingStateMachine::new);
            group.know("a", "b", "c");
            group.open("b", new RecordingStateMachine());
            group.open("c", new RecordingStateMachine());
        }
        return group.open("a", machine);
    }

    @AfterEach
    void stop() {
        group.close();
    }
}
