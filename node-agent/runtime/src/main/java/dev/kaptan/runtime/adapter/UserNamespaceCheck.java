package dev.kaptan.runtime.adapter;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.RuntimeHandler;
import dev.kaptan.runtime.SandboxSpec;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Checks support for user namespaces. An engine without it would ignore the request, and root in
 * the container would be root on the host.
 */
public final class UserNamespaceCheck {

    private UserNamespaceCheck() {}

    /**
     * Rejects a sandbox with a user namespace if its runtime does not support that. The message
     * starts like the kubelet's.
     *
     * @param handlers supplies the engine's runtime handlers; called only for such a sandbox
     */
    public static void check(SandboxSpec spec, Supplier<List<RuntimeHandler>> handlers) {
        String name = Objects.requireNonNullElse(spec.runtimeHandler(), "");
        if (!spec.userNamespace()
                || handlers.get().stream()
                        .anyMatch(each -> each.name().equals(name) && each.userNamespaces())) {
            return;
        }
        throw ContainerRuntimeException.of(
                ContainerRuntimeException.Kind.CREATE,
                "can't set `spec.hostUsers: false`, %s does not support user namespaces: they need containerd 2.0 and runc 1.2 or newer"
                        .formatted(
                                name.isEmpty()
                                        ? "runtime"
                                        : "RuntimeClass handler \"" + name + "\""));
    }
}
