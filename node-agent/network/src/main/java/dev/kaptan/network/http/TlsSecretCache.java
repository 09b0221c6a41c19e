package dev.kaptan.network.http;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.InformerRegistration;
import dev.kaptan.client.cache.ReferencedObjects;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Secret;

import org.jspecify.annotations.Nullable;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Provides the certificates in TLS Secrets, which are watched only while there is a subscriber. */
public final class TlsSecretCache {

    private static final WatchedResource<Secret> SECRETS =
            WatchedResource.of(Secret.class, "type=kubernetes.io/tls");

    private final Supplier<SharedInformers> clusterInformers;
    private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
    private @Nullable InformerRegistration<Secret> secrets;

    /**
     * Creates the cache.
     *
     * @param clusterInformers opens informers that may read Secrets
     */
    public TlsSecretCache(Supplier<SharedInformers> clusterInformers) {
        this.clusterInformers = clusterInformers;
    }

    /** Adds a listener that is called on every Secret change, and starts the watch if necessary. */
    public synchronized void subscribe(Runnable listener) {
        if (listeners.add(listener) && secrets == null) {
            secrets =
                    clusterInformers
                            .get()
                            .register(
                                    SECRETS,
                                    InformerEventHandler.onAny(
                                            secret -> listeners.forEach(Runnable::run)));
        }
    }

    /** Removes a listener added by {@link #subscribe}. Removing the last one stops the watch. */
    public synchronized void unsubscribe(Runnable listener) {
        if (listeners.remove(listener) && listeners.isEmpty() && secrets != null) {
            secrets.close();
            secrets = null;
        }
    }

    /** Returns a cache for single Secrets of any type, which uses the same credentials. */
    public ReferencedObjects<Secret> otherSecrets(Runnable changed) {
        return new ReferencedObjects<>(clusterInformers, Secret.class, changed);
    }

    /** Returns whether the Secret informer has synced or is not running. */
    public synchronized boolean synced() {
        return secrets == null || secrets.informer().synced();
    }

    /**
     * Returns a Secret's certificate, or null if the informer has not synced.
     *
     * @throws IllegalArgumentException if the Secret is missing or invalid
     */
    public synchronized @Nullable TlsCertificate find(ObjectKey key) {
        var followed = secrets == null ? null : secrets.informer();
        if (followed == null || !followed.synced()) {
            return null;
        }
        var secret = followed.store().get(key);
        if (secret == null) {
            throw new IllegalArgumentException(
                    "there is no Secret " + key.name() + " of type kubernetes.io/tls");
        }
        try {
            return TlsCertificate.of(secret);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("Secret " + key.name() + ": " + e.getMessage(), e);
        }
    }
}
