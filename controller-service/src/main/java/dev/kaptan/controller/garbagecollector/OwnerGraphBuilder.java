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

/** Watches every resource that the server serves, and feeds the graph with what it sees. */
final class OwnerGraphBuilder {
    /** Events are frequent and never own objects. */
    private static final Set<String> IGNORED = Set.of("events");

    /** What other controllers mirror whole anyway is not mirrored again. */
    private static final List<Class<? extends HasMetadata>> MIRRORED =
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
    private final Map<String, Class<? extends HasMetadata>> mirrored = new HashMap<>();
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
        MIRRORED.forEach(type -> mirrored.put(WatchedResource.of(type).path(), type));
    }

    /** Watches what is new and no longer what is gone; what could not be discovered stays. */
    void follow(DiscoveryClient.DiscoveredResources found) {
        var gone = new HashSet<>(watched.keySet());
        gone.removeIf(resource -> found.failed().contains(resource.apiVersion()));
        for (var resource : found.resources()) {
            resources.put(resource);
            gone.remove(resource);
            if (resource.collectable()
                    && !IGNORED.contains(resource.plural())
                    && !watched.containsKey(resource)) {
                watched.put(resource, watch(resource));
            }
        }
        gone.forEach(this::forget);
    }

    private void forget(ApiResource resource) {
        var informer = watched.remove(resource);
        if (informer != null && informer.metadataOnly()) {
            informers.stop(informer);
        }
    }

    private WatchedResource<?> watch(ApiResource resource) {
        var type = mirrored.get(resource.path(null));
        return type == null
                ? watch(WatchedResource.metadata(resource.apiVersion(), resource.plural()), resource)
                : watch(WatchedResource.of(type), resource);
    }

    private <T extends HasMetadata> WatchedResource<T> watch(WatchedResource<T> mirror, ApiResource resource) {
        informers.of(mirror).handle(new GraphEventHandler<>(resource));
        return mirror;
    }

    private final class GraphEventHandler<T extends HasMetadata> implements InformerEventHandler<T> {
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
            graph.forget(last.getMetadata().getUid()).forEach(queue.get()::add);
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
