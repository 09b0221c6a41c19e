package dev.kaptan.controller.loop;

/**
 * A controller that runs for one leadership term.
 *
 * <p>Its constructor registers with the informers, and {@link #start} is called after they have
 * synced.
 */
public interface ControlLoop extends AutoCloseable {
    /** Starts processing the work queue. */
    void start();

    /** Stops the controller; it makes no writes after this returns. */
    @Override
    void close();
}
