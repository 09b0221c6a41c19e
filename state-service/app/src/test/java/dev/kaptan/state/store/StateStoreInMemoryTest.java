package dev.kaptan.state.store;

import dev.kaptan.state.log.InMemoryLog;
import dev.kaptan.state.log.ReplicatedLog;

import java.util.List;

class StateStoreInMemoryTest extends StateStoreContract {

    private final InMemoryLog.SimulatedDisk disk = new InMemoryLog.SimulatedDisk();

    @Override
    protected ReplicatedLog<List<CommandOutcome>> open(StoreStateMachine host) {
        return new InMemoryLog<>(host, disk);
    }
}
