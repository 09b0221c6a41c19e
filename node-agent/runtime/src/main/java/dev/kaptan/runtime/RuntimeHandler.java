package dev.kaptan.runtime;

import static java.util.Objects.requireNonNull;

/**
 * One of the runtimes that an engine can run sandboxes with, such as {@code runc} or gVisor.
 *
 * @param name that a RuntimeClass calls it by; "" for the engine's default
 * @param recursiveReadOnlyMounts whether a read-only mount can extend to what is mounted below it
 */
public record RuntimeHandler(String name, boolean recursiveReadOnlyMounts) {

    public RuntimeHandler {
        requireNonNull(name, "name");
    }
}
