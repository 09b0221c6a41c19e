package dev.kaptan.plugin.controller;

/**
 * A controller that runs for one leadership term. It registers with the informers when it is
 * created, and {@link #start} is called after they have synced.
 */
public interface ControlLoop extends AutoCloseable {
    /** Starts the controller's threads and returns. Called at most once. */
    void start();

    /** Stops the controller, which may not have been started. It makes no writes afterwards. */
    @Override
    void close();
}
