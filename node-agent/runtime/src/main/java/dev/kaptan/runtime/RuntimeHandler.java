package dev.kaptan.runtime;

import static java.util.Objects.requireNonNull;

/**
 * A runtime with which an engine can run sandboxes, such as {@code runc} or gVisor.
 *
 * @param name the handler name in a RuntimeClass; "" for the engine's default
 * @param recursiveReadOnlyMounts whether it supports recursive read-only mounts
 * @param userNamespaces whether it can give a sandbox its own user namespace
 */
public record RuntimeHandler(String name, boolean recursiveReadOnlyMounts, boolean userNamespaces) {

    public RuntimeHandler {
        requireNonNull(name, "name");
    }
}
