package dev.kaptan.api.engine.storage.encryption;

import java.nio.file.Path;
import java.time.Duration;

/** Connects to KMS plugins, which hold keys outside the server (the {@code kms} provider). */
@FunctionalInterface
public interface KmsKeyFactory {

    /**
     * Returns placeholder keys, for callers that read a configuration without using its plugins.
     */
    KmsKeyFactory UNREACHABLE = (name, socket, timeout) -> new PlaceholderKmsKey(name);

    /**
     * Returns the encryption key backed by a plugin, which need not be running yet. Equal arguments
     * yield equal keys.
     *
     * @param name the provider name, which is part of every value's prefix
     * @param timeout the timeout per call
     */
    EncryptionKey key(String name, Path socket, Duration timeout);
}
