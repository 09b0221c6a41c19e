package dev.kaptan.cluster.memory;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.encryption.SecretKeyRing;

import io.micrometer.core.instrument.MeterRegistry;

import java.util.function.Function;

/**
 * A store that outlives its cluster.
 *
 * @param opener is called at each start of the API server, which closes the result. It gets the
 *     registry for the store's meters
 * @param keys encrypt Secrets and the signing keys
 * @param shared whether other replicas of the application may use it at the same time
 */
public record PersistentStore(
        Function<MeterRegistry, KeyValueStore> opener, SecretKeyRing keys, boolean shared) {}
