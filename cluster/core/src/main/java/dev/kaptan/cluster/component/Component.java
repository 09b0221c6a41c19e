package dev.kaptan.cluster.component;

import dev.kaptan.service.Cleanups;

import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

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
    Status start(Cleanups stop) throws IOException, InterruptedException;

    /**
     * The current state of a started component.
     *
     * @param ready whether it does its work
     * @param busy the names of its parts that have work to do now
     */
    record Status(BooleanSupplier ready, Supplier<List<String>> busy) {

        /** Of a component that is ready once it has started, and reports no work. */
        public static final Status READY = new Status(() -> true, List::of);
    }
}
