/**
 * Encryption at rest, configured by upstream's {@code EncryptionConfiguration}. Encryption keys are
 * never written to the store or logged.
 */
@NullMarked
package dev.kaptan.api.engine.storage.encryption;

import org.jspecify.annotations.NullMarked;
