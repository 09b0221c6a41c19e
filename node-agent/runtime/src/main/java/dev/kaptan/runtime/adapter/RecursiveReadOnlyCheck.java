package dev.kaptan.runtime.adapter;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.Mount;
import dev.kaptan.runtime.RuntimeHandler;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** Engines leave out silently what they do not know of mounts. */
public final class RecursiveReadOnlyCheck {

    private RecursiveReadOnlyCheck() {}

    /**
     * Refuses a container with recursive read-only mounts where the runtime of its sandbox does not
     * offer them.
     *
     * @param handlers asked for only if there is such a mount
     */
    public static void check(
            ContainerSpec spec, RuntimeLabels sandbox, Supplier<List<RuntimeHandler>> handlers) {
        if (spec.mounts().stream().noneMatch(Mount::recursiveReadOnly)) {
            return;
        }
        String runtime = Objects.requireNonNullElse(sandbox.runtimeHandler(), "");
        if (handlers.get().stream()
                .noneMatch(each -> each.name().equals(runtime) && each.recursiveReadOnlyMounts())) {
            throw ContainerRuntimeException.of(
                    ContainerRuntimeException.Kind.CREATE,
                    "the runtime does not support recursive read-only mounts");
        }
    }
}
