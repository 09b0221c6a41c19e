package dev.kaptan.api.engine.endpoints.audit;

import dev.kaptan.service.concurrent.ScopedThreadLocal;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The annotations of one request's audit events. Authorization and admission call {@link #add} from
 * anywhere on the request thread; it does nothing if the request is not audited.
 */
public final class AuditAnnotations {

    private static final ScopedThreadLocal<AuditAnnotations> CURRENT = new ScopedThreadLocal<>();

    private final Map<String, String> values = new TreeMap<>();

    /**
     * Adds an annotation to the request that this thread serves. The first value for a key wins.
     *
     * @param key as upstream names it, for example {@code authorization.k8s.io/decision}
     */
    public static void add(String key, String value) {
        AuditAnnotations current = CURRENT.get();
        if (current != null) {
            current.put(key, value);
        }
    }

    private synchronized void put(String key, String value) {
        values.putIfAbsent(key, value);
    }

    /** Returns the annotations added so far. */
    public synchronized Map<String, String> values() {
        return new TreeMap<>(values);
    }

    /** Collects the annotations that are added while {@code serving} runs. */
    public <T extends @Nullable Object> T during(Supplier<T> serving) {
        return CURRENT.callWith(this, serving);
    }
}
