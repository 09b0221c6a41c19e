package dev.kaptan.plugin.controller;

/**
 * Brings the object identified by a key to its desired state.
 *
 * @param <K> the key, usually an {@code ObjectKey}
 */
@FunctionalInterface
public interface Reconciler<K> {
    /**
     * Reconciles the key once. Never called concurrently for the same key. The object may have been
     * deleted. The thread is interrupted when the controller stops.
     *
     * @throws Exception to retry after the key's backoff
     */
    ReconcileResult reconcile(K key) throws Exception;
}
