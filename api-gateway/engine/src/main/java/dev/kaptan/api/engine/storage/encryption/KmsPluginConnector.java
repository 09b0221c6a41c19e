package dev.kaptan.api.engine.storage.encryption;

import java.nio.file.Path;
import java.time.Duration;

/** Reaches plug-ins that keep keys outside of the server, the provider {@code kms}. */
@FunctionalInterface
public interface KmsPluginConnector {

    /** For those who read a file and need none of its plug-ins. */
    KmsPluginConnector UNREACHABLE = (name, socket, timeout) -> new UnreachableKmsKey(name);

    /**
     * The key of a plug-in, which need not be there yet; an equal one for the same settings.
     *
     * @param name of the provider, which all its values carry
     * @param timeout of each call
     */
    EncryptionKey key(String name, Path socket, Duration timeout);
}
