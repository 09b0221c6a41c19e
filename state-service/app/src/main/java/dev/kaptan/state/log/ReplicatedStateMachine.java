package dev.kaptan.state.log;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * The state machine that the log drives. The same entries in the same order produce the same state
 * on every member. Unless a method says otherwise, one thread at a time calls it.
 *
 * @param <R> the result of applying an entry
 */
public interface ReplicatedStateMachine<R> {

    R apply(byte[] entry);

    /** The state at this moment, to be written while later entries are applied. */
    FrozenState freeze();

    /** Replaces the state by a snapshot's. */
    void restore(InputStream snapshot) throws IOException;

    /**
     * This member has begun to lead, with all entries before applied, or has ceased to. Called by
     * any thread.
     */
    default void leading(boolean leads) {}

    /** What the leader alone knows; called by any thread. */
    default byte[] answer(byte[] question) {
        throw new UnsupportedOperationException("this machine is asked nothing");
    }

    /** A state that no longer changes; written by any thread. */
    interface FrozenState {
        void writeTo(OutputStream target) throws IOException;
    }
}
