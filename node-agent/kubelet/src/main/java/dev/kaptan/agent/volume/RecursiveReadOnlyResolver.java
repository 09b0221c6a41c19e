package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.reference.RuntimeClassResolver;
import dev.kaptan.runtime.RuntimeInfo;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeMount;

import java.util.Objects;
import java.util.function.Supplier;

/**
 * Decides whether a read-only mount also applies to its submounts (KEP-3857), with the kubelet's
 * error messages.
 */
public final class RecursiveReadOnlyResolver {
    private final Supplier<RuntimeInfo> engine;
    private final RuntimeClassResolver classes;

    public RecursiveReadOnlyResolver(Supplier<RuntimeInfo> engine, RuntimeClassResolver classes) {
        this.engine = engine;
        this.classes = classes;
    }

    /**
     * Returns whether a mount is recursively read-only.
     *
     * @throws PodConfigException if the Pod requests a mode that cannot be provided
     */
    boolean of(Pod pod, VolumeMount mount) {
        var mode = mount.getRecursiveReadOnly();
        if (mode == null || mode.isEmpty() || mode.equals("Disabled")) {
            return false;
        }
        if (!Boolean.TRUE.equals(mount.getReadOnly())) {
            throw unsupported(mount, "it is not read-only");
        }
        var propagation = mount.getMountPropagation();
        if (propagation != null && !propagation.equals("None")) {
            throw unsupported(
                    mount, "it is not compatible with propagation \"%s\"".formatted(propagation));
        }
        boolean supported = isSupported(pod);
        if (!supported && mode.equals("Enabled")) {
            throw unsupported(mount, "it is not supported by the runtime");
        }
        return supported;
    }

    private boolean isSupported(Pod pod) {
        var handler = Objects.requireNonNullElse(classes.handlerOf(pod), "");
        return engine.get().handlers().stream()
                .anyMatch(each -> each.name().equals(handler) && each.recursiveReadOnlyMounts());
    }

    private static PodConfigException unsupported(VolumeMount mount, String why) {
        return PodConfigException.of(
                "failed to resolve recursive read-only mode: volume \"%s\" requested recursive read-only mode, but %s"
                        .formatted(mount.getName(), why));
    }
}
