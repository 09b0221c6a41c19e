package dev.kaptan.controller.endpointslice;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.WorkQueue;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The EndpointSlices that one controller manages. A Service is requeued when another client changes
 * or deletes its slices.
 */
final class ManagedEndpointSlices {
    private final String manager;
    private final KubernetesClient client;
    private final WorkQueue<ObjectKey> services;
    private final CacheIndex<EndpointSlice> byService;
    private final Informer<EndpointSlice> cache;
    private final EndpointSliceTracker writes = new EndpointSliceTracker();

    /**
     * Creates a view of one controller's EndpointSlices.
     *
     * @param manager the value of the label {@link EndpointSliceFactory#MANAGED_BY}
     * @param services the queue of Services to sync
     */
    ManagedEndpointSlices(String manager, ManagerContext context, WorkQueue<ObjectKey> services) {
        this.manager = manager;
        this.client = context.client();
        this.services = services;
        byService =
                new CacheIndex<>(
                        manager,
                        slice -> {
                            var service = service(slice);
                            return service == null ? List.of() : List.of(service.toString());
                        });
        cache = context.informers().of(EndpointSlice.class).index(byService);
        cache.handle(new SliceHandler());
    }

    /**
     * Returns the Service that a slice belongs to; null if another controller manages the slice.
     */
    private @Nullable ObjectKey service(EndpointSlice slice) {
        var labels = slice.getMetadata().getLabels();
        if (labels == null || !manager.equals(labels.get(EndpointSliceFactory.MANAGED_BY))) {
            return null;
        }
        var name = labels.get(EndpointSliceFactory.SERVICE_NAME);
        return name == null ? null : new ObjectKey(slice.getMetadata().getNamespace(), name);
    }

    /**
     * Returns whether the informer cache shows all of this controller's writes to the Service's
     * slices.
     */
    boolean isCacheCurrent(ObjectKey service) {
        return writes.isObservedIn(cache.store(), service);
    }

    List<EndpointSlice> of(ObjectKey service) {
        return cache.store().byIndex(byService.name(), service.toString()).stream()
                .filter(slice -> !OwnerReferences.isTerminating(slice))
                .toList();
    }

    void execute(EndpointSliceStep step) {
        switch (step) {
            case EndpointSliceStep.Create(EndpointSlice slice) ->
                    writes.recordWrite(client.resource(slice).create());
            case EndpointSliceStep.Update(EndpointSlice slice) ->
                    writes.recordWrite(client.resource(slice).update());
            case EndpointSliceStep.Delete(EndpointSlice slice) -> {
                client.resource(slice).delete();
                writes.recordDeletion(slice);
            }
        }
    }

    /**
     * Requeues on changes by other clients, and ignores the events caused by this controller's own
     * writes.
     */
    private final class SliceHandler implements InformerEventHandler<EndpointSlice> {
        @Override
        public void added(EndpointSlice slice) {
            if (writes.isExternalChange(slice)) {
                enqueueService(slice);
            }
        }

        /**
         * Enqueues the old and the new Service, because a changed label may have moved the slice.
         */
        @Override
        public void updated(EndpointSlice before, EndpointSlice after) {
            if (writes.isExternalChange(after)) {
                enqueueService(before);
                enqueueService(after);
            }
        }

        @Override
        public void deleted(EndpointSlice last) {
            writes.forget(last);
            enqueueService(last);
        }

        private void enqueueService(EndpointSlice slice) {
            var service = service(slice);
            if (service != null) {
                services.add(service);
            }
        }
    }
}
