package dev.kaptan.state.node;

import dev.kaptan.state.lease.LeaseTracker;
import dev.kaptan.state.log.ReplicatedLog;
import dev.kaptan.state.store.CommandOutcome;
import dev.kaptan.state.store.StoreStateMachine;

import java.io.IOException;
import java.util.List;

/** Persists a member's data and keeps it consistent with the other members. */
public interface StorageEngine {

    /**
     * Loads the data into the state machine, whose listeners are already registered, and keeps it
     * up to date.
     */
    RunningEngine start(StoreStateMachine stateMachine) throws IOException;

    /** A started engine. {@code stop} stops it and is idempotent. */
    record RunningEngine(
            ReplicatedLog<List<CommandOutcome>> log, LeaseTracker leases, Runnable stop) {}
}
