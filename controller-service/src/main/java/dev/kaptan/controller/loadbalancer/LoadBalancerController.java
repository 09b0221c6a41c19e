package dev.kaptan.controller.loadbalancer;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loadbalancer.LoadBalancerIpAllocator.Allocation;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.LoadBalancerIngressBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reconciles Services of type LoadBalancer, like the service controller of a cloud provider. */
public final class LoadBalancerController implements ControlLoop {

    /** Another controller that keeps clearing the address gets its way after so many rounds. */
    private static final int MAX_ASSIGNMENTS = 3;

    /** How often a Service has been given an address when it had none. */
    private record Assignments(String uid, int count) {}

    private final ManagerContext context;
    private final LoadBalancerIpAllocator addresses;
    private final Informer<Service> services;
    private final Controller<ObjectKey> controller;
    private final Map<String, List<String>> recentlyAssigned = new HashMap<>();
    private final Map<ObjectKey, Assignments> assignments = new HashMap<>();

    /**
     * Creates the controller.
     *
     * @param ranges the load balancer range of each IP family; nothing else on the network may use
     *     them
     */
    public LoadBalancerController(List<IpPrefix> ranges, ManagerContext shared) {
        var context = shared.of("service-controller");
        this.context = context;
        addresses = new LoadBalancerIpAllocator(ranges);
        // One worker, because two could assign the same IP to two Services.
        controller = context.controller("service_lb", 1, Service.class, this::reconcile);
        services = context.informers().of(Service.class);
        services.handle(
                InformerEventHandler.onAny(each -> controller.queue().add(ObjectKey.of(each))));
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult reconcile(ObjectKey key) {
        pruneAssignments();
        var service = services.store().get(key);
        if (service == null || !LoadBalancerIpAllocator.needsAddress(service)) {
            assignments.remove(key);
        }
        if (service == null) {
            return ReconcileResult.done();
        }
        return switch (addresses.plan(service, services.store().list(), recentlyAssigned)) {
            case Allocation.NoChange nothing -> ReconcileResult.done();
            case Allocation.Assign(var ips) -> assign(service, ips);
            case Allocation.Yield(String address) -> {
                recentlyAssigned.remove(service.getMetadata().getUid());
                yield yieldTo(service, "has assigned " + address);
            }
            case Allocation.Release withdraw -> write(service, List.of());
            case Allocation.Reject(String reason) -> {
                context.events()
                        .warning(
                                service,
                                "SyncLoadBalancerFailed",
                                "Error syncing load balancer: failed to ensure load balancer: "
                                        + reason);
                yield ReconcileResult.retry();
            }
        };
    }

    /**
     * Forgets recent IP assignments once the informer cache shows them or the Service is deleted.
     */
    private void pruneAssignments() {
        var shown = new HashMap<String, List<String>>();
        if (!recentlyAssigned.isEmpty()) {
            services.store()
                    .list()
                    .forEach(each ->
                            shown.put(
                                    each.getMetadata().getUid(),
                                    addresses.assignedAddresses(each)));
        }
        recentlyAssigned
                .entrySet()
                .removeIf(entry ->
                        !shown.containsKey(entry.getKey())
                                || entry.getValue().equals(shown.get(entry.getKey())));
    }

    private ReconcileResult assign(Service service, List<String> ips) {
        var uid = service.getMetadata().getUid();
        var known = assignments.get(ObjectKey.of(service));
        boolean hasNone = addresses.assignedAddresses(service).isEmpty();
        int count = hasNone && known != null && known.uid().equals(uid) ? known.count() : 0;
        if (count >= MAX_ASSIGNMENTS) {
            return yieldTo(service, "keeps removing the address");
        }
        recentlyAssigned.put(uid, ips);
        write(
                service,
                ips.stream()
                        .map(ip ->
                                new LoadBalancerIngressBuilder()
                                        .withIp(ip)
                                        .withIpMode("VIP")
                                        .build())
                        .toList());
        assignments.put(ObjectKey.of(service), new Assignments(uid, count + 1));
        context.events().normal(service, "EnsuredLoadBalancer", "Ensured load balancer");
        return ReconcileResult.done();
    }

    private ReconcileResult yieldTo(Service service, String action) {
        context.events()
                .warning(
                        service,
                        "OtherLoadBalancer",
                        "Another controller %s, so the built-in load balancer leaves this Service to it. Turn the built-in one off with --disable servicelb"
                                .formatted(action));
        return ReconcileResult.done();
    }

    private ReconcileResult write(Service service, List<LoadBalancerIngress> ingress) {
        var update =
                new ServiceBuilder(service)
                        .editOrNewStatus()
                        .withNewLoadBalancer()
                        .withIngress(ingress)
                        .endLoadBalancer()
                        .endStatus()
                        .build();
        var written = context.client().resource(update).updateStatus();
        return ReconcileResult.done();
    }
}
