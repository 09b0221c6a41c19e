package dev.kaptan.runtime.adapter;

import com.github.dockerjava.api.model.Capability;

import dev.kaptan.runtime.ContainerRuntimeException;

import java.util.Arrays;
import java.util.Locale;

/** Resolves Linux capabilities by their Kubernetes names, without the {@code CAP_} prefix. */
public final class LinuxCapabilities {
    private LinuxCapabilities() {}

    /**
     * Returns whether this is {@code ALL} or a capability, in upper case and without the prefix.
     */
    public static boolean exists(String name) {
        return Arrays.stream(Capability.values()).anyMatch(known -> known.name().equals(name));
    }

    /**
     * Returns the capability with this name. Throws for an unknown name, which engines would
     * silently ignore.
     */
    public static Capability named(String name) {
        String plain = name.toUpperCase(Locale.ROOT).replaceFirst("^CAP_", "");
        try {
            return Capability.valueOf(plain);
        } catch (IllegalArgumentException e) {
            throw ContainerRuntimeException.of(
                    ContainerRuntimeException.Kind.CREATE,
                    "unknown capability \"" + name + "\"",
                    e);
        }
    }
}
