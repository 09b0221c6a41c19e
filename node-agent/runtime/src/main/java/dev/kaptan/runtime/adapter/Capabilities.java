package dev.kaptan.runtime.adapter;

import com.github.dockerjava.api.model.Capability;

import dev.kaptan.runtime.RuntimeFailure;

import java.util.Locale;

/** The kernel's capabilities by the names that Kubernetes uses, without {@code CAP_} in front. */
public final class Capabilities {
    private Capabilities() {}

    /** Refuses a name that engines would pass over in silence. */
    public static Capability named(String name) {
        String plain = name.toUpperCase(Locale.ROOT).replaceFirst("^CAP_", "");
        try {
            return Capability.valueOf(plain);
        } catch (IllegalArgumentException e) {
            throw RuntimeFailure.of(
                    RuntimeFailure.Kind.CREATE, "unknown capability \"" + name + "\"", e);
        }
    }
}
