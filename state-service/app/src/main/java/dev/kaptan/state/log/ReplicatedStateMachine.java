package dev.kaptan.state.log;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * The state machine to which the replicated log applies its entries. The same entries in the same
 * order produce the same state on every member. Methods are called by one thread at a time unless
 * stated otherwise.
 *
 * @param <R> the result of applying an entry
 */
public interface ReplicatedStateMachine<R> {

    R apply(byte[] entry);

    /**
     * Captures the current state, so that a snapshot of it can be written while later entries are
     * applied.
     */
    FrozenState freeze();

    /** Replaces the state with that of a snapshot. */
    void restore(InputStream snapshot) throws IOException;

    /**
     * Called, on any thread, when this member becomes leader and has applied all earlier entries,
     * or when it stops being leader.
     */
    default void onLeadershipChange(boolean leads) {}

    /** Handles a {@link ReplicatedLog#queryLeader} request. Called on any thread. */
    default byte[] query(byte[] request) {
        throw new UnsupportedOperationException("this state machine does not support queries");
    }

    /** An immutable copy of the state that any thread can serialize. */
    interface FrozenState {
        void writeTo(OutputStream target) throws IOException;
    }
}
