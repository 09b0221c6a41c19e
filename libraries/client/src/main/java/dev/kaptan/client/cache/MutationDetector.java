package dev.kaptan.client.cache;

import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds code that changes a shared object, like client-go's cache mutation detector. It hashes
 * every object twice, so only tests enable it, with the system property {@value #PROPERTY}.
 */
final class MutationDetector {

    static final String PROPERTY = "kaptan.cache-mutation-detector";

    private static final Logger LOG = LoggerFactory.getLogger(MutationDetector.class);

    private final boolean enabled;
    private final Map<HasMetadata, Integer> hashes = new IdentityHashMap<>();
    private final Set<String> mutated = new TreeSet<>();

    MutationDetector(boolean enabled) {
        this.enabled = enabled;
    }

    /** Starts tracking the new version of an object, and checks the one that it replaces. */
    void replaced(@Nullable HasMetadata before, @Nullable HasMetadata after) {
        if (!enabled) {
            return;
        }
        synchronized (this) {
            var hash = hashes.remove(before);
            if (before != null && hash != null) {
                check(before, hash);
            }
            if (after != null) {
                hashes.put(after, after.hashCode());
            }
        }
    }

    private void check(HasMetadata object, int hash) {
        if (object.hashCode() != hash
                && mutated.add(object.getKind() + " " + ObjectKey.of(object))) {
            LOG.error("A cached object was modified: {}", object);
        }
    }

    /**
     * @throws AssertionError if any object was changed
     */
    synchronized void verify() {
        hashes.forEach(this::check);
        if (!mutated.isEmpty()) {
            throw new AssertionError("cached objects were modified: " + mutated);
        }
    }
}
