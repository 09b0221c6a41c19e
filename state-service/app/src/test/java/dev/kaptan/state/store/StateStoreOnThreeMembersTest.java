package dev.kaptan.state.store;

import dev.kaptan.state.log.ReplicatedLog;
import dev.kaptan.state.ratis.TestRaftGroup;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The contract on one of three members, of which the other two go on while it restarts. */
@Tag("proof")
class StateStoreOnThreeMembersTest extends StateStoreContract {

    @TempDir private Path directory;
    private TestRaftGroup<List<CommandOutcome>, StoreStateMachine> group;

    @Override
    protected ReplicatedLog<List<CommandOutcome>> open(StoreStateMachine machine) throws IOException {
        if (group == null) {
            group = new TestRaftGroup<>(directory, 32 << 20, StoreStateMachine::new);
            group.know("a", "b", "c");
            group.open("b", new StoreStateMachine());
            group.open("c", new StoreStateMachine());
        }
        return group.open("a", machine);
    }

    @AfterEach
    void stopGroup() {
        group.close();
    }
}
