package dev.kaptan.state;

/** Receives user-facing progress messages during a slow member startup. */
@FunctionalInterface
public interface StartupProgress {

    /** Called on the starting thread with one line of text. */
    void report(String message);
}
