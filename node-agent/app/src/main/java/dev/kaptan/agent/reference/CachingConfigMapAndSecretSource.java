package dev.kaptan.agent.reference;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/**
 * Caches ConfigMaps and Secrets for a short time, because the Pods of a namespace mostly reference
 * the same few objects. Similar to the kubelet's {@code Cache} change detection strategy.
 */
public final class CachingConfigMapAndSecretSource implements ConfigMapAndSecretSource {

    private record CacheKey(Class<?> type, String namespace, String name) {}

    private record CacheEntry(Instant loadedAt, FutureTask<? extends @Nullable HasMetadata> task) {}

    private final ConfigMapAndSecretSource source;
    private final Duration ttl;
    private final InstantSource clock;
    private final Map<CacheKey, CacheEntry> entries = new HashMap<>();

    public CachingConfigMapAndSecretSource(
            ConfigMapAndSecretSource source, Duration ttl, InstantSource clock) {
        this.source = source;
        this.ttl = ttl;
        this.clock = clock;
    }

    @Override
    public @Nullable ConfigMap configMap(String namespace, String name) {
        return (ConfigMap)
                getOrLoad(
                        new CacheKey(ConfigMap.class, namespace, name),
                        () -> source.configMap(namespace, name));
    }

    @Override
    public @Nullable Secret secret(String namespace, String name) {
        return (Secret)
                getOrLoad(
                        new CacheKey(Secret.class, namespace, name),
                        () -> source.secret(namespace, name));
    }

    /** Returns the cached object or loads it. Concurrent callers share one load. */
    private @Nullable HasMetadata getOrLoad(
            CacheKey key, Supplier<? extends @Nullable HasMetadata> read) {
        var task = task(key, read);
        task.run();
        try {
            return task.get();
        } catch (ExecutionException failed) {
            invalidate(key, task);
            throw failed.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(failed.getCause());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while " + key + " was read");
        }
    }

    private synchronized FutureTask<? extends @Nullable HasMetadata> task(
            CacheKey key, Supplier<? extends @Nullable HasMetadata> read) {
        var oldest = clock.instant().minus(ttl);
        // Evicts all expired entries, so that Secrets do not stay in memory.
        entries.values().removeIf(entry -> !entry.loadedAt().isAfter(oldest));
        return entries.computeIfAbsent(
                        key, absent -> new CacheEntry(clock.instant(), new FutureTask<>(read::get)))
                .task();
    }

    /** Removes a failed load, so that failures are not cached. */
    private synchronized void invalidate(CacheKey key, FutureTask<?> task) {
        entries.computeIfPresent(key, (same, entry) -> entry.task() == task ? null : entry);
    }
}
