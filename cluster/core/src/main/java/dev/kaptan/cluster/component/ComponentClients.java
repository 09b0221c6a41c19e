package dev.kaptan.cluster.component;

import dev.kaptan.client.cache.InformerCaches;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.connect.ComponentIdentity;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.service.Cleanups;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Connects components to the API server, and holds the informer caches that they share (ADR 67). As
 * a component, it stops the caches after their users.
 */
public final class ComponentClients implements Component {

    /** The caches watch as the controller manager, which may read everything. */
    public static final ComponentIdentity CACHES =
            new ComponentIdentity("shared-informers", "shared-informers", "");

    private final Backend backend;
    private final Cleanups opened = new Cleanups();
    private volatile @Nullable InformerCaches caches;

    public ComponentClients(Backend backend) {
        this.backend = backend;
    }

    /** What a component uses to call the API server. */
    public record Connection(
            KubernetesClient client,
            EventRecorder events,
            ControllerFactory queues,
            InformerCaches caches) {

        /** Creates a set of informers on the shared caches. The caller closes it. */
        public SharedInformers newInformers() {
            return caches.informers(client, events.skips());
        }

        /** Returns the status of a component that is ready once its informers have listed. */
        Status status(String name, SharedInformers informers, BooleanSupplier idle) {
            return new Status(
                    informers::isPastListing,
                    () -> {
                        if (!informers.isPastListing()) {
                            return List.of("informers");
                        }
                        return idle.getAsBoolean() ? busy() : List.of(name);
                    });
        }

        /** Returns the work queues that have work, and the event recorder if it has. */
        List<String> busy() {
            var busy = new ArrayList<>(queues.busy());
            if (!events.isIdle()) {
                busy.add("event recorder");
            }
            return busy;
        }
    }

    /** Opens the connection of a component, which {@code stop} closes. */
    public Connection connect(ComponentIdentity component, MeterRegistry meters, Cleanups stop) {
        var client = stop.own(backend.openClient(component, meters));
        var events =
                stop.own(
                        new EventRecorder(
                                EventSink.over(client),
                                component.eventSource(),
                                component.host(),
                                backend.clock(),
                                meters));
        return new Connection(
                client, events, stop.own(backend.workQueues(component, meters)), caches());
    }

    private synchronized InformerCaches caches() {
        var current = caches;
        if (current == null) {
            var client = opened.own(backend.openClient(CACHES, Telemetry.none().meters()));
            current = opened.own(new InformerCaches(client));
            caches = current;
            opened.add(() -> caches = null);
        }
        return current;
    }

    @Override
    public String name() {
        return "informer-caches";
    }

    @Override
    public Status start(Cleanups stop) {
        stop.add(opened);
        return new Status(() -> true, this::busy);
    }

    private List<String> busy() {
        var current = caches;
        return current == null || current.isIdle() ? List.of() : List.of("informers");
    }
}
