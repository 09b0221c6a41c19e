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
     * Starts the engine, which loads its data into the state machine and keeps it up to date.
     * Register the state machine's listeners first.
     */
    RunningEngine start(StoreStateMachine stateMachine) throws IOException;

    /** A started engine. Run {@code stop} to stop it; doing so twice is harmless. */
    record RunningEngine(
            ReplicatedLog<List<CommandOutcome>> log, LeaseTracker leases, Runnable stop) {}
}
