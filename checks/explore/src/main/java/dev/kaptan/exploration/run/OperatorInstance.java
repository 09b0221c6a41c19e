package dev.kaptan.exploration.run;

import dev.kaptan.exploration.judge.RunFailure;

import java.util.function.Consumer;

/** One life of an operator, in this JVM or as a process. */
public interface OperatorInstance extends AutoCloseable {

    /**
     * Returns once the operator has started.
     *
     * @param exited receives the reason if it terminates later by itself
     * @throws RunFailure if it does not start
     */
    void start(Consumer<RunFailure> exited);

    /** Terminates it at once if that is possible, also while it starts. */
    default void kill() {}

    /** Returns whether it is known to be computing. */
    default boolean isBusy() {
        return false;
    }
}
