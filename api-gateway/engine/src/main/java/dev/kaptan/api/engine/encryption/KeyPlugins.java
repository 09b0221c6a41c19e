package dev.kaptan.api.engine.encryption;

import java.nio.file.Path;
import java.time.Duration;

/** Reaches plug-ins that keep keys outside of the server, the provider {@code kms}. */
@FunctionalInterface
public interface KeyPlugins {

    /** For those who read a file and need none of its plug-ins. */
    KeyPlugins UNREACHABLE = (name, socket, timeout) -> new UnreachableKey(name);

    /**
     * The key of a plug-in, which need not be there yet; an equal one for the same settings.
     *
     * @param name of the provider, which all its values carry
     * @param timeout of each call
     */
    ValueKey key(String name, Path socket, Duration timeout);
}
