package dev.kaptan.client.cache;

import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Watches single objects for as long as a controller's syncs look them up, so that a reference to
 * one Secret or ConfigMap does not put all of them in memory. Not thread-safe.
 */
public final class ReferencedObjects<T extends HasMetadata & Namespaced> {

    /** The characters of an object name. Others would change the meaning of a field selector. */
    private static final Pattern NAME = Pattern.compile("[-.a-z0-9]{1,253}");

    private final Supplier<SharedInformers> informers;
    private final Class<T> type;
    private final Runnable changed;
    private final Map<ObjectKey, InformerRegistration<T>> watched = new HashMap<>();
    private final Set<ObjectKey> used = new HashSet<>();
    private boolean complete = true;

    /**
     * @param informers called on the first lookup
     * @param changed called when a watched object changes; must not block
     */
    public ReferencedObjects(Supplier<SharedInformers> informers, Class<T> type, Runnable changed) {
        this.informers = informers;
        this.type = type;
        this.changed = changed;
    }

    /** Returns an object, or null if it does not exist or its informer has not synced yet. */
    public @Nullable T get(ObjectKey key) {
        if (!NAME.matcher(key.name()).matches()) {
            return null;
        }
        used.add(key);
        var informer = watched.computeIfAbsent(key, this::watch).informer();
        complete &= informer.synced();
        return informer.store().get(key);
    }

    /**
     * Stops watching the objects that were not looked up since the last call.
     *
     * @return whether all those lookups came from synced informers
     */
    public boolean endSync() {
        watched.forEach((key, registration) -> {
            if (!used.contains(key)) {
                registration.close();
            }
        });
        watched.keySet().retainAll(used);
        used.clear();
        boolean result = complete;
        complete = true;
        return result;
    }

    private InformerRegistration<T> watch(ObjectKey key) {
        return informers
                .get()
                .register(
                        WatchedResource.named(key.requiredNamespace(), type, key.name()),
                        InformerEventHandler.onAny(any -> changed.run()));
    }
}
