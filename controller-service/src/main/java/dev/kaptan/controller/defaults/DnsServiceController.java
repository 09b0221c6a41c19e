package dev.kaptan.controller.defaults;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;

import java.util.List;

/**
 * Maintains the Service {@code kube-system/kube-dns}, to which Pods send DNS queries. It has no
 * selector: each host's DNS server responds at its IP, unless the user runs their own DNS Pods.
 */
public final class DnsServiceController implements ControlLoop {

    private static final ObjectKey NAME = new ObjectKey("kube-system", "kube-dns");

    private final String address;
    private final ManagerContext context;
    private final Informer<Service> services;
    private final Controller<ObjectKey> controller;

    /**
     * Creates the controller.
     *
     * @param address the cluster IP for {@code kube-dns}, within the Service CIDR
     */
    public DnsServiceController(String address, ManagerContext shared) {
        var context = shared.of("kaptan-dns-service-controller");
        this.address = address;
        this.context = context;
        this.controller = context.controllers().controller("dns_service", 1, this::reconcile);
        this.services = context.informers().of(Service.class);
        this.services.handle(
                InformerEventHandler.onAny(service -> {
                    if (ObjectKey.of(service).equals(NAME)) {
                        controller.queue().add(NAME);
                    }
                }));
    }

    @Override
    public void start() {
        controller.start();
        controller.queue().add(NAME);
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult reconcile(ObjectKey name) {
        if (!services.synced()) {
            return ReconcileResult.retry();
        }
        if (services.store().get(name) == null) {
            var created = context.client().resource(service()).create();
        }
        return ReconcileResult.done();
    }

    private Service service() {
        var builder =
                new ServiceBuilder()
                        .withNewMetadata()
                        .withNamespace("kube-system")
                        .withName("kube-dns")
                        .addToLabels("k8s-app", "kube-dns")
                        .addToLabels("kubernetes.io/name", "CoreDNS")
                        .endMetadata()
                        .withNewSpec()
                        .withClusterIP(address);
        for (var protocol : List.of("UDP", "TCP")) {
            builder.addNewPort()
                    .withName(protocol.equals("UDP") ? "dns" : "dns-tcp")
                    .withProtocol(protocol)
                    .withPort(53)
                    .endPort();
        }
        return builder.endSpec().build();
    }
}
