package dev.kaptan.api.engine.rest.componentstatus;

import java.util.List;

/** Reads the health of the control plane components other than the API server and its store. */
@FunctionalInterface
public interface ComponentHealthReader {

    /** Reports no components. */
    ComponentHealthReader NONE = List::of;

    /**
     * The result of a component's health check.
     *
     * @param name for example {@code scheduler}
     * @param message the component's response, or the reason why there is none
     */
    record ComponentCheckResult(String name, boolean healthy, String message) {}

    /** Checks all components; blocks for a few seconds at most. */
    List<ComponentCheckResult> read();
}
