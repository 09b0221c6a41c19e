package dev.kaptan.runtime;

import static java.util.Objects.requireNonNull;

/**
 * A runtime with which an engine can run sandboxes, such as {@code runc} or gVisor.
 *
 * @param name the handler name in a RuntimeClass; "" for the engine's default
 * @param recursiveReadOnlyMounts whether it supports recursive read-only mounts
 */
public record RuntimeHandler(String name, boolean recursiveReadOnlyMounts) {

    public RuntimeHandler {
        requireNonNull(name, "name");
    }
}
