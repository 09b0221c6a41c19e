package dev.kaptan.cluster.component;

import dev.kaptan.service.Cleanups;

import java.io.IOException;
import java.util.List;

/** A part of a cluster that starts, becomes ready and stops on its own. It can be started again. */
public interface Component {

    /** Returns the name in options and error messages, which is unique in a cluster. */
    String name();

    /**
     * Starts the component, and may return before it is ready. Components start concurrently, so
     * each waits for what it depends on.
     *
     * @param stop receives the actions that stop the component; they also run if the start fails
     */
    void start(Cleanups stop) throws IOException, InterruptedException;

    /** Returns whether the started component does its work. */
    default boolean isReady() {
        return true;
    }

    /** Returns the names of the started component's parts that have work to do now. */
    default List<String> busy() {
        return List.of();
    }
}
