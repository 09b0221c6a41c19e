package dev.kaptan.state.store;

import dev.kaptan.state.log.ReplicatedLog;
import dev.kaptan.state.ratis.TestRaftGroup;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Runs the contract on one of three members. The other two keep running while it restarts. */
@Tag("nightly")
class StateStoreOnThreeMembersTest extends StateStoreContract {

    @TempDir private Path directory;
    private TestRaftGroup<List<CommandOutcome>, StoreStateMachine> group;

    @Override
    protected ReplicatedLog<List<CommandOutcome>> open(StoreStateMachine host) throws IOException {
        if (group == null) {
            group = new TestRaftGroup<>(directory, 32 << 20, StoreStateMachine::new);
            group.assignAddresses("a", "b", "c");
            group.open("b", new StoreStateMachine());
            group.open("c", new StoreStateMachine());
        }
        return group.open("a", host);
    }

    @AfterEach
    void stopGroup() {
        group.close();
    }
}
