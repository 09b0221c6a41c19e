package dev.kaptan.controller.servicecidr;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ReconcileResult;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.loop.ControlLoop;
import dev.kaptan.controller.loop.ControllerContext;

import io.fabric8.kubernetes.api.model.networking.v1.ServiceCIDR;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The loop over ServiceCIDRs. IPAddresses, of which there are as many as Services, are read only
 * while a ServiceCIDR waits for its deletion.
 */
public final class ServiceCidrController implements ControlLoop {

    static final String FINALIZER = "networking.k8s.io/service-cidr-finalizer";

    private static final String RANGES = "/apis/networking.k8s.io/v1/servicecidrs/";

    private static final String ADDRESSES =
            "/apis/networking.k8s.io/v1/ipaddresses"
                    + "?labelSelector=ipaddress.kubernetes.io%2Fmanaged-by%3Dipallocator";

    /** An API server may give addresses until it knows of the deletion; upstream waits as long. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private static final Duration NEXT_LOOK = Duration.ofSeconds(10);

    private final DynamicClient client;
    private final Store<ServiceCIDR> ranges;
    private final Controller<String> controller;
    private final InstantSource clock;

    public ServiceCidrController(ControllerContext context) {
        client = new DynamicClient(context.of("service-cidrs-controller").client());
        clock = context.clock();
        controller = context.controllers().controller("service_cidrs", 1, this::reconcile);
        var informer = context.informers().of(ServiceCIDR.class);
        ranges = informer.store();
        informer.handle(
                InformerEventHandler.onAny(range -> controller.queue().add(range.getMetadata().getName())));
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
        if (!OwnerReferences.terminating(range)) {
            if (!finalizers.contains(FINALIZER)) {
                finalizers.add(FINALIZER);
                write(range, "", Map.of(), finalizers);
                return ReconcileResult.done(); // its change brings it back
            }
            say(range, true);
            return ReconcileResult.done();
        }
        return finalizers.remove(FINALIZER) ? end(range, finalizers) : ReconcileResult.done();
    }

    private ReconcileResult end(ServiceCIDR range, List<String> finalizers) throws InterruptedException {
        var addresses =
                client.list(ADDRESSES).stream().map(each -> each.getMetadata().getName()).toList();
        if (ServiceCidrUsage.isNeeded(range, ranges.list(), addresses)) {
            say(range, false);
            return ReconcileResult.again(NEXT_LOOK);
        }
        var deleted = ApiTimestamps.parse(range.getMetadata().getDeletionTimestamp());
        var left =
                deleted == null
                        ? Duration.ZERO
                        : Duration.between(clock.instant(), deleted.plus(GRACE));
        if (left.isPositive()) {
            return ReconcileResult.again(left);
        }
        write(range, "", Map.of(), finalizers);
        return ReconcileResult.done();
    }

    private void say(ServiceCIDR range, boolean ready) throws InterruptedException {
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
