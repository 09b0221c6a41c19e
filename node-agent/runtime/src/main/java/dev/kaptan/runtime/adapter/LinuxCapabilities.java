package dev.kaptan.runtime.adapter;

import dev.kaptan.runtime.ContainerRuntimeException;
import com.github.dockerjava.api.model.Capability;


import java.util.Locale;

/** The kernel's capabilities by the names that Kubernetes uses, without {@code CAP_} in front. */
public final class LinuxCapabilities {
    private LinuxCapabilities() {}

    /** Refuses a name that engines would pass over in silence. */
    public static Capability named(String name) {
        String plain = name.toUpperCase(Locale.ROOT).replaceFirst("^CAP_", "");
        try {
            return Capability.valueOf(plain);
        } catch (IllegalArgumentException e) {
            throw ContainerRuntimeException.of(
                    ContainerRuntimeException.Kind.CREATE, "unknown capability \"" + name + "\"", e);
        }
    }
}
