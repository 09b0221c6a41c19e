package dev.kaptan.runtime.cri;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;

/** Calls about what may be gone already. */
final class IgnoreNotFound {
    private IgnoreNotFound() {}

    /** The answer, or null if there is no such thing. */
    static <T> @Nullable T isFine(Supplier<T> call) {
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
