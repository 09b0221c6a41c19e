package dev.kaptan.plugin.controller;

import dev.kaptan.plugin.cache.Lister;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.time.InstantSource;

/**
 * What a controller is built from, for one leadership term. Thread-safe. The controller manager
 * implements this interface, and later releases may add methods.
 */
public interface ControllerContext {

    /**
     * Returns a client that authenticates as the controller's ServiceAccount. The controller
     * manager closes it.
     */
    KubernetesClient client();

    /**
     * Returns the shared informer cache of a resource in all namespaces. Request it in {@link
     * ControllerPlugin#create}, so that it has synced when the controller starts.
     *
     * <p>While the API server does not serve the resource, the cache is empty. It fills as soon as
     * the CustomResourceDefinition is established.
     *
     * @param type a fabric8 model class, or a class with {@code @Group} and {@code @Version}
     */
    <T extends HasMetadata> Lister<T> lister(Class<T> type);

    /**
     * Returns an unstarted controller that reconciles an object of the given type whenever it is
     * added, changed or deleted, like controller-runtime's {@code For}. The resource need not be
     * served yet; see {@link #lister}.
     */
    <T extends HasMetadata> Controller controllerFor(
            Class<T> type, Reconciler<ObjectKey> reconciler);

    /**
     * Records an Event about an object. It does not block; repeated Events are aggregated and
     * rate-limited.
     *
     * @param reason a word in UpperCamelCase, such as {@code ScalingReplicaSet}
     */
    void recordEvent(HasMetadata object, EventType type, String reason, String message);

    /** Returns the cluster's clock, which a test may advance. */
    InstantSource clock();
}
