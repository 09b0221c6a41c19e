package dev.kaptan.controller.loop;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.connect.ServerRelease;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;
import dev.kaptan.client.event.SyncErrorReporter;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.Reconciler;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.time.InstantSource;
import java.util.function.Function;

/**
 * The dependencies that the built-in controllers are built from. An added controller gets a part of
 * them as its {@link dev.kaptan.plugin.controller.ControllerContext}.
 *
 * @param client authenticates as the controller manager, or as one controller's ServiceAccount
 *     after {@link #of}
 * @param informers shared by all controllers; they authenticate as the controller manager
 * @param writes limits the controllers' concurrent writes
 * @param release that of the API server; the first use makes a request
 * @param accounts returns a client for a ServiceAccount in {@code kube-system}
 */
public record ManagerContext(
        KubernetesClient client,
        SharedInformers informers,
        ControllerFactory controllers,
        EventRecorder events,
        InstantSource clock,
        ParallelWriteExecutor writes,
        ServerRelease release,
        Function<String, KubernetesClient> accounts) {

    /**
     * Creates an unstarted controller. An unexpected error in a sync reaches the object as an
     * Event.
     *
     * @param objects returns the object of a key, or null if it has none
     */
    public <K> Controller<K> controller(
            String name,
            int workers,
            Function<K, ? extends @Nullable HasMetadata> objects,
            Reconciler<K> reconciler) {
        return controllers.controller(
                name, workers, SyncErrorReporter.around(reconciler, events, objects));
    }

    /** Like the other overload, for the keys of the objects in a shared informer. */
    public Controller<ObjectKey> controller(
            String name,
            int workers,
            Class<? extends HasMetadata> type,
            Reconciler<ObjectKey> reconciler) {
        return controller(name, workers, key -> informers.of(type).store().get(key), reconciler);
    }

    /** Like {@link #controller}, for the names of cluster-scoped objects. */
    public Controller<String> clusterScopedController(
            String name,
            int workers,
            Class<? extends HasMetadata> type,
            Reconciler<String> reconciler) {
        return controller(
                name, workers, key -> informers.of(type).store().get(null, key), reconciler);
    }

    /** Returns the context of one controller, using its ServiceAccount name as its Event source. */
    public ManagerContext of(String account) {
        return of(account, account);
    }

    /**
     * Returns the context of one controller.
     *
     * @param account upstream's ServiceAccount name, bound to the ClusterRole {@code
     *     system:controller:ACCOUNT}
     * @param source the source of its Events
     */
    public ManagerContext of(String account, String source) {
        var own = accounts.apply(account);
        var sink = events.withSource(source, EventSink.over(own));
        return new ManagerContext(
                own, informers, controllers, sink, clock, writes, release, accounts);
    }
}
