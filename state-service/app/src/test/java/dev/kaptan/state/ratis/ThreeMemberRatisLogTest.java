package dev.kaptan.state.ratis;

import dev.kaptan.state.log.RecordingStateMachine;
import dev.kaptan.state.log.ReplicatedLog;
import dev.kaptan.state.log.ReplicatedLogContract;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

/** Runs the contract on one of three members. The other two keep running while it restarts. */
@Tag("nightly")
class ThreeMemberRatisLogTest extends ReplicatedLogContract {

    @TempDir private Path directory;
    private TestRaftGroup<Integer, RecordingStateMachine> group;

    @Override
    protected ReplicatedLog<Integer> open(RecordingStateMachine host) throws IOException {
        if (group == null) {
            group = new TestRaftGroup<>(directory, 4 << 20, RecordingStateMachine::new);
            group.assignAddresses("a", "b", "c");
            group.open("b", new RecordingStateMachine());
            group.open("c", new RecordingStateMachine());
        }
        return group.open("a", host);
    }

    @AfterEach
    void stop() {
        group.close();
    }
}
