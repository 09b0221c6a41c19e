package dev.kaptan.state;

/** Receives messages for users while a member takes long to start. */
@FunctionalInterface
public interface StartupProgress {

    /** Called on the starting thread with one line of text. */
    void report(String message);
}
