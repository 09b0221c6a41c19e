package dev.kaptan.state.node;

import dev.kaptan.state.lease.Leases;
import dev.kaptan.state.log.ReplicatedLog;
import dev.kaptan.state.store.Outcome;
import dev.kaptan.state.store.StoreMachine;

import java.io.IOException;
import java.util.List;

/** How a member keeps its data and agrees with the others. */
public interface Engine {

    /**
     * Loads the data into the machine, whose listeners are registered already, and keeps it up to
     * date.
     */
    Running start(StoreMachine machine) throws IOException;

    /** {@code end} stops it, and may be called again. */
    record Running(ReplicatedLog<List<Outcome>> log, Leases leases, Runnable end) {}
}
