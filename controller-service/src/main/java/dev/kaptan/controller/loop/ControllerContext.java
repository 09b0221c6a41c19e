package dev.kaptan.controller.loop;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;
import dev.kaptan.client.workqueue.ControllerFactory;

import io.fabric8.kubernetes.client.KubernetesClient;

import java.time.InstantSource;
import java.util.function.Function;

/**
 * What every controller is built from.
 *
 * @param client acts as the component, or as one controller's account after {@link #of}
 * @param informers shared by all controllers of a term; they act as the component
 * @param writes bounds the writes that controllers make in parallel
 * @param accounts gives a client that acts as a ServiceAccount of {@code kube-system}
 */
public record ControllerContext(
        KubernetesClient client,
        SharedInformers informers,
        ControllerFactory controllers,
        EventRecorder events,
        InstantSource clock,
        ParallelWrites writes,
        Function<String, KubernetesClient> accounts) {

    /** The context of one controller, whose account has the name by which its Events know it. */
    public ControllerContext of(String account) {
        return of(account, account);
    }

    /**
     * The context of one controller.
     *
     * @param account upstream's, which the ClusterRole {@code system:controller:ACCOUNT} is for
     * @param source of its Events
     */
    public ControllerContext of(String account, String source) {
        var own = accounts.apply(account);
        var sink = events.as(source, EventSink.over(own));
        return new ControllerContext(own, informers, controllers, sink, clock, writes, accounts);
    }
}
