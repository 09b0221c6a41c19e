package dev.kaptan.runtime.cri;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;

/** CRI calls that ignore NotFound. */
final class IgnoreNotFound {
    private IgnoreNotFound() {}

    /** Returns the response, or null if the object does not exist. */
    static <T> @Nullable T orNull(Supplier<T> call) {
        try {
            return call.get();
        } catch (ContainerRuntimeException e) {
            if (e.kind() == Kind.NOT_FOUND) {
                return null;
            }
            throw e;
        }
    }
}
