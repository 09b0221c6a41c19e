package dev.kaptan.state;

/** Receives user-facing progress messages while a store member is starting. */
@FunctionalInterface
public interface StartupProgress {

    /** Reports one line of progress. Called on the thread that starts the member. */
    void report(String message);
}
