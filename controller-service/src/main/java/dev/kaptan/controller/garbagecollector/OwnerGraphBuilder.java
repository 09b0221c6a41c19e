package dev.kaptan.controller.garbagecollector;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.client.workqueue.WorkQueue;
import dev.kaptan.controller.dynamic.ApiResource;
import dev.kaptan.controller.dynamic.DiscoveryClient;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Endpoints;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ReplicationController;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Watches every resource that the API server serves, and updates the owner graph from the events.
 * Upstream's {@code GraphBuilder}.
 */
final class OwnerGraphBuilder {
    /** The resources that are not watched: Events are frequent and never own objects. */
    private static final Set<String> IGNORED = Set.of("events");

    /** As upstream. A resource that cannot be listed must not block deletions forever. */
    static final Duration SYNC_TIMEOUT = Duration.ofSeconds(30);

    /** Types that other controllers already cache in full; their informers are reused. */
    private static final List<Class<? extends HasMetadata>> SHARED_INFORMER_TYPES =
            List.of(
                    Pod.class,
                    ReplicaSet.class,
                    ReplicationController.class,
                    Deployment.class,
                    Service.class,
                    Endpoints.class,
                    EndpointSlice.class,
                    Namespace.class,
                    Node.class,
                    Lease.class);

    private final SharedInformers informers;
    private final OwnerGraph graph;
    private final OwnerKindMapper resources;
    private final Supplier<WorkQueue<String>> queue;
    private final Map<String, Class<? extends HasMetadata>> sharedTypes = new HashMap<>();
    private final InstantSource clock;

    /** By collection path. */
    private final Map<String, Monitor> monitors = new HashMap<>();

    private final List<Monitor> stopped = new ArrayList<>();

    private record Monitor(ApiResource resource, Informer<?> informer, Instant syncDeadline) {
        boolean watchesSameKind(Monitor other) {
            return resource.group().equals(other.resource.group())
                    && resource.kind().equals(other.resource.kind());
        }
    }

    /**
     * @param clock a monotonic clock
     */
    OwnerGraphBuilder(
            SharedInformers informers,
            OwnerGraph graph,
            OwnerKindMapper resources,
            Supplier<WorkQueue<String>> queue,
            InstantSource clock) {
        this.informers = informers;
        this.graph = graph;
        this.resources = resources;
        this.queue = queue;
        this.clock = clock;
        SHARED_INFORMER_TYPES.forEach(
                type -> sharedTypes.put(WatchedResource.of(type).path(), type));
    }

    /**
     * Starts watching new resources and stops watching removed ones. Keeps watching resources whose
     * discovery failed.
     */
    synchronized void syncMonitors(DiscoveryClient.DiscoveredResources found) {
        var gone = new HashMap<>(monitors);
        gone.values().removeIf(each -> found.failed().contains(each.resource().apiVersion()));
        for (var resource : found.resources()) {
            resources.put(resource);
            gone.remove(resource.path(null));
        }
        gone.keySet().forEach(this::stopMonitor);
        stopped.addAll(gone.values());
        for (var resource : found.resources()) {
            if (resource.isCollectable() && !IGNORED.contains(resource.plural())) {
                monitor(resource);
            }
        }
        stopped.removeIf(this::removeMissedDeletions);
    }

    /**
     * Removes the objects that were deleted after one version's informer stopped and before the
     * next one listed. Returns false until it has listed.
     */
    private boolean removeMissedDeletions(Monitor previous) {
        var next = monitors.values().stream().filter(previous::watchesSameKind).findFirst();
        if (next.isEmpty()) {
            return true; // a resource that is no longer served may still have its objects
        }
        var informer = next.get().informer();
        if (!informer.synced()) {
            return false;
        }
        for (HasMetadata object : previous.informer().store().list()) {
            var uid = object.getMetadata().getUid();
            HasMetadata current = informer.store().get(ObjectKey.of(object));
            if (current == null || !current.getMetadata().getUid().equals(uid)) {
                graph.remove(uid).forEach(queue.get()::add);
            }
        }
        return true;
    }

    /** Returns whether every resource has been listed, or has failed to for too long. */
    synchronized boolean isSynced() {
        var now = clock.instant();
        return monitors.values().stream()
                .allMatch(each -> each.informer().synced() || now.isAfter(each.syncDeadline()));
    }

    private void monitor(ApiResource resource) {
        var path = resource.path(null);
        var current = monitors.get(path);
        if (current != null && current.resource().kind().equals(resource.kind())) {
            return;
        }
        stopMonitor(path); // a CRD was recreated with another kind
        var type = sharedTypes.get(path);
        Informer<?> informer =
                type == null
                        ? informers.of(
                                WatchedResource.metadata(resource.apiVersion(), resource.plural()))
                        : informers.of(type);
        informer.handle(new GraphEventHandler(resource));
        monitors.put(path, new Monitor(resource, informer, clock.instant().plus(SYNC_TIMEOUT)));
    }

    private void stopMonitor(String path) {
        var monitor = monitors.remove(path);
        if (monitor != null && monitor.informer().resource().metadataOnly()) {
            informers.stop(monitor.informer().resource());
        }
    }

    private final class GraphEventHandler implements InformerEventHandler<HasMetadata> {
        private final ApiResource resource;

        GraphEventHandler(ApiResource resource) {
            this.resource = resource;
        }

        @Override
        public void added(HasMetadata object) {
            graph.observe(item(object)).forEach(queue.get()::add);
        }

        @Override
        public void updated(HasMetadata before, HasMetadata after) {
            added(after);
        }

        @Override
        public void deleted(HasMetadata last) {
            graph.remove(last.getMetadata().getUid()).forEach(queue.get()::add);
        }

        private OwnerGraphNode item(HasMetadata object) {
            var metadata = object.getMetadata();
            return OwnerGraphNode.of(
                    new ObjectIdentity(
                            resource.apiVersion(),
                            resource.kind(),
                            metadata.getNamespace(),
                            metadata.getName(),
                            metadata.getUid()),
                    metadata);
        }
    }
}
