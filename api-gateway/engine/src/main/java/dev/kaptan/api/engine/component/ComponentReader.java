package dev.kaptan.api.engine.component;

import java.util.List;

/** The port to the components beside the API server and its store. */
@FunctionalInterface
public interface ComponentReader {

    /** Of a server that knows of none. */
    ComponentReader NONE = List::of;

    /**
     * What became of a question after a component's health.
     *
     * @param name for example {@code scheduler}
     * @param answer its own words, or why there are none
     */
    record Component(String name, boolean healthy, String answer) {}

    /** Blocks for some seconds at most. */
    List<Component> read();
}
