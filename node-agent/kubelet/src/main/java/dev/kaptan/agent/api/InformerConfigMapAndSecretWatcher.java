package dev.kaptan.agent.api;

import dev.kaptan.agent.reference.ConfigMapAndSecretSource;
import dev.kaptan.agent.reference.ConfigMapAndSecretWatcher;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.InformerRegistration;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.cache.WatchedResource;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Watches each mounted ConfigMap and Secret by name, like the kubelet's {@code Watch} change
 * detection strategy. The node authorizer allows no wider watch. Pods share the watch of an object.
 */
public final class InformerConfigMapAndSecretWatcher
        implements ConfigMapAndSecretWatcher, AutoCloseable {
    /** How long a read waits for a new watch before it falls back to a request, as upstream. */
    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(1);

    /** No object has another name, and other characters could change the field selector. */
    private static final Pattern VALID_NAME = Pattern.compile("[a-z0-9][-a-z0-9.]*");

    private final SharedInformers informers;
    private final ConfigMapAndSecretSource direct;

    /** The watches of each Pod, by its UID. Guarded by this object's lock. */
    private final Map<String, Map<WatchedResource<?>, InformerRegistration<?>>> watches =
            new HashMap<>();

    private volatile Consumer<String> changed = uid -> {};

    public InformerConfigMapAndSecretWatcher(KubernetesClient client) {
        // These informers are separate, so that the agent's readiness does not wait for them.
        informers = new SharedInformers(client, SkippedObjectListener.toLog());
        direct = new ApiConfigMapAndSecretSource(client);
        informers.start();
    }

    /** Sets the listener that receives the UID of each Pod that uses a changed object. */
    public void onChange(Consumer<String> listener) {
        changed = listener;
    }

    @Override
    public ConfigMapAndSecretSource watchFor(String podUid) {
        return new ConfigMapAndSecretSource() {
            @Override
            public @Nullable ConfigMap configMap(String namespace, String name) {
                var store = syncedStore(podUid, ConfigMap.class, namespace, name);
                return store == null
                        ? direct.configMap(namespace, name)
                        : store.get(namespace, name);
            }

            @Override
            public @Nullable Secret secret(String namespace, String name) {
                var store = syncedStore(podUid, Secret.class, namespace, name);
                return store == null ? direct.secret(namespace, name) : store.get(namespace, name);
            }
        };
    }

    /** Returns the cache of the object's watch, or null if the object is not watched yet. */
    private <T extends HasMetadata & Namespaced> @Nullable Store<T> syncedStore(
            String podUid, Class<T> type, String namespace, @Nullable String name) {
        if (name == null || !VALID_NAME.matcher(name).matches()) {
            return null;
        }
        var informer = watch(podUid, WatchedResource.named(namespace, type, name));
        try {
            return informer.awaitSync(SYNC_TIMEOUT) ? informer.store() : null;
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while " + name + " was read");
        }
    }

    @SuppressWarnings("unchecked") // the resource determines the type
    private synchronized <T extends HasMetadata> Informer<T> watch(
            String podUid, WatchedResource<T> resource) {
        var own = watches.computeIfAbsent(podUid, uid -> new HashMap<>());
        if (!own.containsKey(resource)) {
            own.put(
                    resource,
                    informers.register(
                            resource,
                            InformerEventHandler.onAny(object -> changed.accept(podUid))));
        }
        return (Informer<T>) own.get(resource).informer();
    }

    @Override
    public synchronized void release(String podUid) {
        var own = watches.remove(podUid);
        if (own != null) {
            own.values().forEach(InformerRegistration::close);
        }
    }

    @Override
    public void close() {
        informers.close();
    }
}
