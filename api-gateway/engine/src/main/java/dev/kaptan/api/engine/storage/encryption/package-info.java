/**
 * Encrypts objects on their way to the store as upstream's {@code EncryptionConfiguration} says. It
 * never writes keys to the store and never logs them.
 */
@NullMarked
package dev.kaptan.api.engine.storage.encryption;

import org.jspecify.annotations.NullMarked;
