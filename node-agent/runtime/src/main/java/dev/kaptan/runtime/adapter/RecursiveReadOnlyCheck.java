package dev.kaptan.runtime.adapter;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.Mount;
import dev.kaptan.runtime.RuntimeHandler;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Checks support for recursive read-only mounts, because engines silently ignore unknown mount
 * options.
 */
public final class RecursiveReadOnlyCheck {

    private RecursiveReadOnlyCheck() {}

    /**
     * Rejects a container with recursive read-only mounts if its sandbox's runtime does not support
     * them.
     *
     * @param handlers supplies the engine's runtime handlers; called only if there is such a mount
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
