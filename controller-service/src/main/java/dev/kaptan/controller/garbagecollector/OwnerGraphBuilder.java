package dev.kaptan.controller.garbagecollector;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.client.workqueue.WorkQueue;
import dev.kaptan.controller.dynamic.ApiResource;
import dev.kaptan.controller.dynamic.DiscoveryClient;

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

import java.util.HashMap;
import java.util.HashSet;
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
    private final Map<ApiResource, WatchedResource<?>> watched = new HashMap<>();

    OwnerGraphBuilder(
            SharedInformers informers,
            OwnerGraph graph,
            OwnerKindMapper resources,
            Supplier<WorkQueue<String>> queue) {
        this.informers = informers;
        this.graph = graph;
        this.resources = resources;
        this.queue = queue;
        SHARED_INFORMER_TYPES.forEach(
                type -> sharedTypes.put(WatchedResource.of(type).path(), type));
    }

    /**
     * Starts watching new resources and stops watching removed ones. Keeps watching resources whose
     * discovery failed.
     */
    void syncMonitors(DiscoveryClient.DiscoveredResources found) {
        var gone = new HashSet<>(watched.keySet());
        gone.removeIf(resource -> found.failed().contains(resource.apiVersion()));
        for (var resource : found.resources()) {
            resources.put(resource);
            gone.remove(resource);
            if (resource.isCollectable()
                    && !IGNORED.contains(resource.plural())
                    && !watched.containsKey(resource)) {
                watched.put(resource, watch(resource));
            }
        }
        gone.forEach(this::stopWatching);
    }

    private void stopWatching(ApiResource resource) {
        var informer = watched.remove(resource);
        if (informer != null && informer.metadataOnly()) {
            informers.stop(informer);
        }
    }

    private WatchedResource<?> watch(ApiResource resource) {
        var type = sharedTypes.get(resource.path(null));
        return type == null
                ? watch(
                        WatchedResource.metadata(resource.apiVersion(), resource.plural()),
                        resource)
                : watch(WatchedResource.of(type), resource);
    }

    private <T extends HasMetadata> WatchedResource<T> watch(
            WatchedResource<T> cache, ApiResource resource) {
        informers.of(cache).handle(new GraphEventHandler<>(resource));
        return cache;
    }

    private final class GraphEventHandler<T extends HasMetadata>
            implements InformerEventHandler<T> {
        private final ApiResource resource;

        GraphEventHandler(ApiResource resource) {
            this.resource = resource;
        }

        @Override
        public void added(T object) {
            graph.observe(item(object)).forEach(queue.get()::add);
        }

        @Override
        public void updated(T before, T after) {
            if (!before.getMetadata().getUid().equals(after.getMetadata().getUid())) {
                deleted(before);
            }
            added(after);
        }

        @Override
        public void deleted(T last) {
            graph.remove(last.getMetadata().getUid()).forEach(queue.get()::add);
        }

        private OwnerGraphNode item(T object) {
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
