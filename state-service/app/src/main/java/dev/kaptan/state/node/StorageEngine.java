package dev.kaptan.state.node;

import dev.kaptan.state.lease.LeaseTracker;
import dev.kaptan.state.log.ReplicatedLog;
import dev.kaptan.state.store.CommandOutcome;
import dev.kaptan.state.store.StoreStateMachine;

import java.io.IOException;
import java.util.List;

/** How a member keeps its data and agrees with the others. */
public interface StorageEngine {

    /**
     * Loads the data into the machine, whose listeners are registered already, and keeps it up to
     * date.
     */
    RunningEngine start(StoreStateMachine machine) throws IOException;

    /** {@code end} stops it, and may be called again. */
    record RunningEngine(ReplicatedLog<List<CommandOutcome>> log, LeaseTracker leases, Runnable end) {}
}
