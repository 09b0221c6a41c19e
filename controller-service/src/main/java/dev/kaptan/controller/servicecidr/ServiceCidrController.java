package dev.kaptan.controller.servicecidr;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.networking.v1.ServiceCIDR;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reconciles ServiceCIDRs. It lists IPAddresses only while a ServiceCIDR is terminating. */
public final class ServiceCidrController implements ControlLoop {

    static final String FINALIZER = "networking.k8s.io/service-cidr-finalizer";

    private static final String RANGES = "/apis/networking.k8s.io/v1/servicecidrs/";

    private static final String ADDRESSES =
            "/apis/networking.k8s.io/v1/ipaddresses"
                    + "?labelSelector=ipaddress.kubernetes.io%2Fmanaged-by%3Dipallocator";

    /**
     * How long a terminating ServiceCIDR is kept, because API servers may still allocate IPs from
     * it. The value is upstream's.
     */
    private static final Duration DELETION_GRACE_PERIOD = Duration.ofSeconds(10);

    private static final Duration REQUEUE_DELAY = Duration.ofSeconds(10);

    private final DynamicClient client;
    private final Store<ServiceCIDR> ranges;
    private final Controller<String> controller;
    private final InstantSource clock;

    public ServiceCidrController(ManagerContext context) {
        client = new DynamicClient(context.of("service-cidrs-controller").client());
        clock = context.clock();
        controller =
                context.clusterScopedController(
                        "service_cidrs", 1, ServiceCIDR.class, this::reconcile);
        var informer = context.informers().of(ServiceCIDR.class);
        ranges = informer.store();
        informer.handle(
                InformerEventHandler.onAny(
                        range -> controller.queue().add(range.getMetadata().getName())));
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult reconcile(String name) throws InterruptedException {
        var range = ranges.get(null, name);
        if (range == null) {
            return ReconcileResult.done();
        }
        var finalizers = new ArrayList<>(range.getMetadata().getFinalizers());
        if (!OwnerReferences.isTerminating(range)) {
            if (!finalizers.contains(FINALIZER)) {
                finalizers.add(FINALIZER);
                write(range, "", Map.of(), finalizers);
                return ReconcileResult.done(); // the update enqueues it again
            }
            setReady(range, true);
            return ReconcileResult.done();
        }
        return finalizers.remove(FINALIZER)
                ? syncTerminating(range, finalizers)
                : ReconcileResult.done();
    }

    private ReconcileResult syncTerminating(ServiceCIDR range, List<String> finalizers)
            throws InterruptedException {
        var addresses =
                client.list(ADDRESSES).stream().map(each -> each.getMetadata().getName()).toList();
        if (ServiceCidrUsage.isNeeded(range, ranges.list(), addresses)) {
            setReady(range, false);
            return ReconcileResult.requeueAfter(REQUEUE_DELAY);
        }
        var deleted = ApiTimestamps.parse(range.getMetadata().getDeletionTimestamp());
        var left =
                deleted == null
                        ? Duration.ZERO
                        : Duration.between(clock.instant(), deleted.plus(DELETION_GRACE_PERIOD));
        if (left.isPositive()) {
            return ReconcileResult.requeueAfter(left);
        }
        write(range, "", Map.of(), finalizers);
        return ReconcileResult.done();
    }

    private void setReady(ServiceCIDR range, boolean ready) throws InterruptedException {
        var conditions = ServiceCidrUsage.conditions(range, ready, clock.instant());
        if (conditions != null) {
            write(
                    range,
                    "/status",
                    Map.of("conditions", conditions),
                    range.getMetadata().getFinalizers());
        }
    }

    private void write(
            ServiceCIDR range, String subresource, Map<String, ?> status, List<String> finalizers)
            throws InterruptedException {
        var metadata =
                Map.of(
                        "resourceVersion",
                        range.getMetadata().getResourceVersion(),
                        "finalizers",
                        finalizers);
        client.update(
                RANGES + range.getMetadata().getName(),
                subresource,
                client.json(Map.of("metadata", metadata, "status", status)));
    }
}
