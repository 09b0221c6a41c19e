package dev.kaptan.controller.ingress;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.BuiltInObjectRecreator;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;
import dev.kaptan.routing.ingress.IngressClasses;

import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClassBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressLoadBalancerIngress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressLoadBalancerIngressBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressPortStatus;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Creates the IngressClass {@code kaptan}. Once an Ingress exists, it also creates the Service
 * whose address all Ingresses share.
 */
public final class IngressController implements ControlLoop {

    public static final String CLASS = "kaptan";
    private static final String DEFAULT_CLASS = "ingressclass.kubernetes.io/is-default-class";

    public static final ObjectKey SERVICE = new ObjectKey("kube-system", "kaptan-ingress");

    /** The condition of a Service whose load balancer cannot serve its ports (KEP-1435). */
    public static final String PORTS_ERROR = "LoadBalancerPortsError";

    private static final ObjectKey CLASS_KEY = new ObjectKey(null, CLASS);

    private final ManagerContext context;
    private final Informer<Ingress> ingresses;
    private final Informer<IngressClass> classes;
    private final Informer<Service> services;
    private final Controller<ObjectKey> controller;

    /** The addresses in the status of each served Ingress. */
    private final Map<ObjectKey, List<IngressLoadBalancerIngress>> published = new HashMap<>();

    public IngressController(ManagerContext shared) {
        var context = shared.of("kaptan-ingress-controller", "ingress-controller");
        this.context = context;
        this.controller = context.controller("ingress", 1, Ingress.class, this::reconcile);
        this.classes = context.informers().of(IngressClass.class);
        this.ingresses = context.informers().of(Ingress.class);
        this.services = context.informers().of(Service.class);
        ingresses.handle(
                InformerEventHandler.onAny(ingress -> {
                    controller.queue().add(ObjectKey.of(ingress));
                    controller.queue().add(SERVICE);
                }));
        classes.handle(InformerEventHandler.onAny(any -> enqueueAll()));
        BuiltInObjectRecreator.afterDeletion(classes, CLASS::equals, controller.queue(), CLASS_KEY);
        services.handle(
                InformerEventHandler.onAny(service -> {
                    if (ObjectKey.of(service).equals(SERVICE)) {
                        enqueueAll();
                    }
                }));
    }

    private void enqueueAll() {
        controller.queue().add(SERVICE);
        ingresses.store().list().forEach(each -> controller.queue().add(ObjectKey.of(each)));
    }

    @Override
    public void start() {
        controller.start();
        controller.queue().add(CLASS_KEY);
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult reconcile(ObjectKey key) {
        if (!ingresses.synced() || !classes.synced() || !services.synced()) {
            return ReconcileResult.retry();
        }
        if (key.equals(CLASS_KEY)) {
            ensureClass();
        } else if (key.equals(SERVICE)) {
            ensureService();
        } else {
            var ingress = ingresses.store().get(key);
            if (ingress == null) {
                published.remove(key);
            } else {
                updateStatus(ingress);
            }
        }
        return ReconcileResult.done();
    }

    /**
     * Creates the IngressClass if it is missing. Marks it as the default unless there already is
     * one.
     */
    private void ensureClass() {
        if (classes.store().get(CLASS_KEY) == null) {
            var created =
                    context.client()
                            .resource(
                                    new IngressClassBuilder()
                                            .withNewMetadata()
                                            .withName(CLASS)
                                            .withAnnotations(
                                                    hasDefaultClass()
                                                            ? Map.of()
                                                            : Map.of(DEFAULT_CLASS, "true"))
                                            .endMetadata()
                                            .withNewSpec()
                                            .withController(IngressClasses.CONTROLLER)
                                            .endSpec()
                                            .build())
                            .create();
        }
    }

    private boolean hasDefaultClass() {
        return classes.store().list().stream()
                .map(each -> each.getMetadata().getAnnotations())
                .anyMatch(annotations ->
                        annotations != null && "true".equals(annotations.get(DEFAULT_CLASS)));
    }

    private void ensureService() {
        boolean desired = ingresses.store().list().stream().anyMatch(this::isServed);
        var existing = services.store().get(SERVICE);
        if (desired && existing == null) {
            var created = context.client().resource(service()).create();
        } else if (!desired && existing != null) {
            var removed = context.client().resource(existing).delete();
        }
    }

    private static Service service() {
        return new ServiceBuilder()
                .withNewMetadata()
                .withNamespace(SERVICE.namespace())
                .withName(SERVICE.name())
                .endMetadata()
                .withNewSpec()
                .withType("LoadBalancer")
                .withIpFamilyPolicy("PreferDualStack")
                .withExternalTrafficPolicy("Local") // preserves the client's source IP
                .addNewPort()
                .withName("http")
                .withPort(80)
                .endPort()
                .addNewPort()
                .withName("https")
                .withPort(443)
                .endPort()
                .endSpec()
                .build();
    }

    private boolean isServed(Ingress ingress) {
        return IngressClasses.isServed(ingress, classes.store().list());
    }

    /** Publishes the address, and withdraws it when another controller takes the Ingress over. */
    private void updateStatus(Ingress ingress) {
        var key = ObjectKey.of(ingress);
        if (isServed(ingress)) {
            var addresses = addresses();
            writeStatus(ingress, addresses);
            published.put(key, addresses);
            if (addresses.isEmpty() && lacksAllPorts(services.store().get(SERVICE))) {
                warnOfPorts(ingress, "No port is");
            }
        } else {
            if (statusAddresses(ingress).equals(published.get(key))) {
                writeStatus(ingress, List.of());
            }
            published.remove(key);
        }
    }

    private void writeStatus(Ingress ingress, List<IngressLoadBalancerIngress> addresses) {
        if (!addresses.equals(statusAddresses(ingress))) {
            var updated =
                    context.client()
                            .resource(
                                    new IngressBuilder(ingress)
                                            .editOrNewStatus()
                                            .withNewLoadBalancer()
                                            .withIngress(addresses)
                                            .endLoadBalancer()
                                            .endStatus()
                                            .build())
                            .updateStatus();
            addresses.forEach(address -> reportPorts(ingress, address.getPorts()));
        }
    }

    /** Reports the ports that a host has not published. */
    private void reportPorts(Ingress ingress, List<IngressPortStatus> ports) {
        for (var port : ports) {
            if (port.getError() != null) {
                warnOfPorts(ingress, "Port %d is not".formatted(port.getPort()));
            }
        }
    }

    private static boolean lacksAllPorts(@Nullable Service service) {
        return service != null
                && service.getStatus() != null
                && service.getStatus().getConditions().stream()
                        .anyMatch(each ->
                                PORTS_ERROR.equals(each.getType())
                                        && "True".equals(each.getStatus()));
    }

    private void warnOfPorts(Ingress ingress, String subject) {
        context.events()
                .warning(
                        ingress,
                        "PortNotPublished",
                        "%s published on the host: kubectl events -n %s --for service/%s says why"
                                .formatted(subject, SERVICE.namespace(), SERVICE.name()));
    }

    private List<IngressLoadBalancerIngress> addresses() {
        var service = services.store().get(SERVICE);
        var status = service == null ? null : service.getStatus();
        return status == null || status.getLoadBalancer() == null
                ? List.of()
                : status.getLoadBalancer().getIngress().stream()
                        .map(IngressController::address)
                        .toList();
    }

    private static IngressLoadBalancerIngress address(LoadBalancerIngress ofService) {
        var address = new IngressLoadBalancerIngressBuilder().withIp(ofService.getIp());
        ofService
                .getPorts()
                .forEach(port ->
                        address.addNewPort(port.getError(), port.getPort(), port.getProtocol()));
        return address.build();
    }

    private static List<IngressLoadBalancerIngress> statusAddresses(Ingress ingress) {
        var status = ingress.getStatus();
        return status == null || status.getLoadBalancer() == null
                ? List.of()
                : status.getLoadBalancer().getIngress();
    }
}
