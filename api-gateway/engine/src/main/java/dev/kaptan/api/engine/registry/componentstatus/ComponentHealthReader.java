package dev.kaptan.api.engine.registry.componentstatus;

import java.util.List;

/** The port to the components beside the API server and its store. */
@FunctionalInterface
public interface ComponentHealthReader {

    /** Of a server that knows of none. */
    ComponentHealthReader NONE = List::of;

    /**
     * What became of a question after a component's health.
     *
     * @param name for example {@code scheduler}
     * @param answer its own words, or why there are none
     */
    record ComponentCheckResult(String name, boolean healthy, String answer) {}

    /** Blocks for some seconds at most. */
    List<ComponentCheckResult> read();
}
