package dev.kaptan.network.http;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.WatchedResource;

import io.fabric8.kubernetes.api.model.Secret;

import org.jspecify.annotations.Nullable;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The certificates in Secrets, which are watched while somebody needs one. */
public final class TlsSecretCache {

    private static final WatchedResource<Secret> SECRETS =
            WatchedResource.of(Secret.class, "type=kubernetes.io/tls");

    private final Supplier<SharedInformers> wide;
    private final Set<Runnable> users = ConcurrentHashMap.newKeySet();
    private @Nullable Informer<Secret> secrets;

    /**
     * @param wide opens informers that may read Secrets
     */
    public TlsSecretCache(Supplier<SharedInformers> wide) {
        this.wide = wide;
    }

    /** Begins to watch Secrets for a user, who is told of every change. */
    public synchronized void follow(Runnable user) {
        if (users.add(user) && secrets == null) {
            secrets =
                    wide.get()
                            .of(SECRETS)
                            .handle(InformerEventHandler.onAny(secret -> users.forEach(Runnable::run)));
        }
    }

    /** The opposite of {@link #follow}. */
    public synchronized void leave(Runnable user) {
        if (users.remove(user) && users.isEmpty()) {
            wide.get().stop(SECRETS);
            secrets = null;
        }
    }

    /** Whether the Secrets that are followed are known. */
    public synchronized boolean synced() {
        return secrets == null || secrets.synced();
    }

    /**
     * The certificate of a Secret; null while Secrets are not known yet.
     *
     * @throws IllegalArgumentException with the reason if there is no usable one
     */
    public synchronized @Nullable TlsCertificate find(ObjectKey key) {
        var followed = secrets;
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
