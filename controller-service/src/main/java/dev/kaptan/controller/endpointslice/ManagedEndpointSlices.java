package dev.kaptan.controller.endpointslice;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.WorkQueue;
import dev.kaptan.controller.loop.ControllerContext;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The slices that one controller manages. A Service is due again when somebody else changes its
 * slices or takes them away.
 */
final class ManagedEndpointSlices {
    private final String manager;
    private final KubernetesClient client;
    private final WorkQueue<ObjectKey> services;
    private final CacheIndex<EndpointSlice> byService;
    private final Informer<EndpointSlice> mirror;
    private final EndpointSliceTracker writes = new EndpointSliceTracker();

    /**
     * @param manager the value of the label {@link EndpointSliceTemplate#MANAGED_BY}
     * @param services takes the Services that are due
     */
    ManagedEndpointSlices(String manager, ControllerContext context, WorkQueue<ObjectKey> services) {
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
        mirror = context.informers().of(EndpointSlice.class).index(byService);
        mirror.handle(new SliceHandler());
    }

    /** The Service that a slice is managed for; null for slices of others. */
    private @Nullable ObjectKey service(EndpointSlice slice) {
        var labels = slice.getMetadata().getLabels();
        if (labels == null || !manager.equals(labels.get(EndpointSliceTemplate.MANAGED_BY))) {
            return null;
        }
        var name = labels.get(EndpointSliceTemplate.SERVICE_NAME);
        return name == null ? null : new ObjectKey(slice.getMetadata().getNamespace(), name);
    }

    /** Whether {@link #of} shows all that was written for a Service. */
    boolean current(ObjectKey service) {
        return writes.shownIn(mirror.store(), service);
    }

    List<EndpointSlice> of(ObjectKey service) {
        return mirror.store().by(byService.name(), service.toString()).stream()
                .filter(slice -> !OwnerReferences.terminating(slice))
                .toList();
    }

    void carryOut(EndpointSliceStep step) {
        switch (step) {
            case EndpointSliceStep.Create(EndpointSlice slice) -> writes.wrote(client.resource(slice).create());
            case EndpointSliceStep.Update(EndpointSlice slice) -> writes.wrote(client.resource(slice).update());
            case EndpointSliceStep.Delete(EndpointSlice slice) -> {
                client.resource(slice).delete();
                writes.deleted(slice);
            }
        }
    }

    /** Others' changes are undone; the echo of own ones is no work. */
    private final class SliceHandler implements InformerEventHandler<EndpointSlice> {
        @Override
        public void added(EndpointSlice slice) {
            if (writes.foreign(slice)) {
                wake(slice);
            }
        }

        /** A changed label may have made it another Service's, or nobody's. */
        @Override
        public void updated(EndpointSlice before, EndpointSlice after) {
            if (writes.foreign(after)) {
                wake(before);
                wake(after);
            }
        }

        @Override
        public void deleted(EndpointSlice last) {
            writes.forget(last);
            wake(last);
        }

        private void wake(EndpointSlice slice) {
            var service = service(slice);
            if (service != null) {
                services.add(service);
            }
        }
    }
}
