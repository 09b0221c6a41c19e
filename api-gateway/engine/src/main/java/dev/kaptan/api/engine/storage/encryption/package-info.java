/**
 * Encryption at rest, configured by upstream's {@code EncryptionConfiguration}. Keys are never
 * stored in the store or logged.
 */
@NullMarked
package dev.kaptan.api.engine.storage.encryption;

import org.jspecify.annotations.NullMarked;
