package dev.kaptan.plugin.admission;

import dev.kaptan.plugin.Plugin;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;

/**
 * An admission controller, like upstream's {@code admission.Interface}. Implement {@link
 * MutatingAdmissionPlugin}, {@link ValidatingAdmissionPlugin} or both.
 *
 * <p>Added plugins run after the built-in ones, and before admission policies, webhooks and
 * ResourceQuota. They see the requests of all users for all resources, including those of the
 * cluster's own components. They are called concurrently, and again when a write is retried after a
 * conflict. A call that throws an unexpected exception or times out fails the request with 500
 * Internal Server Error, and nothing is stored.
 */
public sealed interface AdmissionPlugin extends Plugin
        permits MutatingAdmissionPlugin, ValidatingAdmissionPlugin {

    /**
     * Returns whether the plugin is called for an operation. The result is constant. The default is
     * every operation except {@code CONNECT}.
     */
    default boolean handles(Operation operation) {
        return operation != Operation.CONNECT;
    }
}
