package dev.kaptan.controller.loop;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;
import dev.kaptan.client.workqueue.ControllerFactory;

import io.fabric8.kubernetes.client.KubernetesClient;

import java.time.InstantSource;
import java.util.function.Function;

/**
 * The dependencies that every controller is built from.
 *
 * @param client authenticates as the controller manager, or as one controller's ServiceAccount
 *     after {@link #of}
 * @param informers shared by all controllers; they authenticate as the controller manager
 * @param writes limits the controllers' concurrent writes
 * @param accounts returns a client for a ServiceAccount in {@code kube-system}
 */
public record ControllerContext(
        KubernetesClient client,
        SharedInformers informers,
        ControllerFactory controllers,
        EventRecorder events,
        InstantSource clock,
        ParallelWriteExecutor writes,
        Function<String, KubernetesClient> accounts) {

    /** Returns the context of one controller, using its ServiceAccount name as its Event source. */
    public ControllerContext of(String account) {
        return of(account, account);
    }

    /**
     * Returns the context of one controller.
     *
     * @param account upstream's ServiceAccount name, bound to the ClusterRole {@code
     *     system:controller:ACCOUNT}
     * @param source the source of its Events
     */
    public ControllerContext of(String account, String source) {
        var own = accounts.apply(account);
        var sink = events.withSource(source, EventSink.over(own));
        return new ControllerContext(own, informers, controllers, sink, clock, writes, accounts);
    }
}
