package dev.kaptan.runtime;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

/**
 * The only exception that a container runtime throws. Its message comes from the engine and is
 * suitable for events.
 */
public final class ContainerRuntimeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The failure categories that callers may need to distinguish. */
    public enum Kind {
        /** The engine is not responding; it may recover. */
        ENGINE_UNAVAILABLE,
        /** No such sandbox or container. */
        NOT_FOUND,
        /** The image could not be pulled from the registry. */
        IMAGE_PULL,
        /** The image is not on this node. */
        IMAGE_NOT_FOUND,
        /** The image reference is malformed. */
        INVALID_IMAGE_NAME,
        /** The sandbox or container could not be created. */
        CREATE,
        /** The container's main process, or the sandbox, could not be started. */
        START,
        /** The command could not be started in the container. */
        EXEC,
        /** The command timed out. */
        EXEC_TIMEOUT,
        /** The Pod network is not usable as configured. */
        NETWORK,
        OTHER
    }

    private final Kind kind;

    private ContainerRuntimeException(Kind kind, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = requireNonNull(kind, "kind");
    }

    public static ContainerRuntimeException of(Kind kind, String message) {
        return new ContainerRuntimeException(kind, message, null);
    }

    public static ContainerRuntimeException of(Kind kind, String message, Throwable cause) {
        return new ContainerRuntimeException(kind, message, cause);
    }

    public static ContainerRuntimeException notFound(String id) {
        return of(Kind.NOT_FOUND, "No such container: " + id);
    }

    public Kind kind() {
        return kind;
    }
}
