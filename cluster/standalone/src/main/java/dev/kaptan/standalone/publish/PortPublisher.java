package dev.kaptan.standalone.publish;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.plugin.controller.ReconcileResult;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.docker.OuterEngine;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.LoadBalancerIngressBuilder;
import io.fabric8.kubernetes.api.model.PortStatus;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the host's ports in sync with the Services of type LoadBalancer and NodePort. Like the
 * service controller of a cloud provider, it writes a LoadBalancer's address once that works.
 */
public final class PortPublisher implements AutoCloseable {

    private static final String COMPONENT = "port-publisher";
    private static final String ALL = "services";

    /** Retries ports that were in use, and replaces forwarders that someone has removed. */
    private static final Duration RESYNC = Duration.ofSeconds(20);

    private final KubernetesClient client;
    private final OuterEngine engine;
    private final PortPlanner planner;
    private final IpPrefix ownRange;
    private final ObjectIsolation<HasMetadata> isolation;
    private final EventRecorder events;
    private final SharedInformers informers;
    private final Informer<Service> services;
    private final ControllerFactory controllers;
    private final Controller<String> controller;
    private @Nullable ForwarderContainers forwarders;

    /**
     * Starts publishing.
     *
     * @param client closed with the publisher
     * @param dockerHost the engine that runs this container
     * @param loadBalancers false if another controller manages LoadBalancer Services
     * @param ownRange where the built-in load balancer, which a restored cluster may have had,
     *     assigns addresses
     */
    public PortPublisher(
            KubernetesClient client, String dockerHost, boolean loadBalancers, IpPrefix ownRange) {
        this.ownRange = ownRange;
        this.client = client;
        engine = new OuterEngine(dockerHost);
        planner = new PortPlanner(loadBalancers);
        var meters = new CompositeMeterRegistry();
        events =
                new EventRecorder(
                        EventSink.over(client), COMPONENT, "", InstantSource.system(), meters);
        isolation = events.skips().isolation();
        informers = new SharedInformers(client, events.skips());
        controllers = new ControllerFactory(meters, InstantSource.system(), COMPONENT);
        controller = controllers.controller(COMPONENT, 1, any -> sync());
        services = informers.of(Service.class);
        services.handle(InformerEventHandler.onAny(any -> controller.queue().add(ALL)));
        informers.start();
        controller.start();
    }

    private ReconcileResult sync() throws InterruptedException {
        if (!services.synced()) {
            return ReconcileResult.retry();
        }
        var all = services.store().list();
        var published = new HashSet<PortForward>();
        try {
            publish(all, published);
        } catch (ContainerRuntimeException | IOException e) {
            all.forEach(service ->
                    planner.forwardsOf(service).stream()
                            .limit(1)
                            .forEach(forward -> warn(service, forward, e.getMessage())));
            return ReconcileResult.retry();
        }
        boolean written = true;
        for (var service : all) {
            written &=
                    Boolean.TRUE.equals(
                            isolation.call(service, () -> writeStatus(service, published)));
        }
        if (!isolation.endSync() || !written) {
            return ReconcileResult.retry();
        }
        boolean unused = all.stream().allMatch(service -> planner.forwardsOf(service).isEmpty());
        return unused ? ReconcileResult.done() : ReconcileResult.requeueAfter(RESYNC);
    }

    private void publish(Collection<Service> all, Set<PortForward> published)
            throws IOException, InterruptedException {
        if (forwarders == null) {
            forwarders = ForwarderContainers.ofThisContainer(engine);
        }
        var containers = forwarders;
        var running = containers.running();
        var claims = planner.plan(all, running.keySet());
        var granted =
                claims.stream()
                        .filter(claim -> claim.refusal() == null)
                        .map(claim -> claim.forward().key())
                        .collect(Collectors.toSet());
        running.forEach((key, id) -> {
            if (!granted.contains(key)) {
                containers.remove(id);
            }
        });
        for (var claim : claims) {
            var problem = claim.refusal();
            if (problem == null && !running.containsKey(claim.forward().key())) {
                problem = start(containers, claim.forward());
            }
            if (problem == null) {
                published.add(claim.forward());
            } else {
                warn(claim.service(), claim.forward(), problem);
            }
        }
    }

    /** Returns why the forwarder did not start, or null. */
    private static @Nullable String start(ForwarderContainers containers, PortForward forward) {
        try {
            containers.start(forward);
            return null;
        } catch (ContainerRuntimeException e) {
            var reason = String.valueOf(e.getMessage());
            return OuterEngine.isPortInUse(e) ? "another program or container uses it" : reason;
        }
    }

    private void warn(Service service, PortForward forward, @Nullable String problem) {
        events.warning(
                service,
                "PortNotPublished",
                "Port %s is not published on localhost: %s".formatted(forward.listener(), problem));
    }

    /** Returns whether the status is now correct. */
    private boolean writeStatus(Service service, Set<PortForward> published) {
        var current = service.getStatus().getLoadBalancer().getIngress();
        if (!planner.isLoadBalancerOf(service)) {
            return true; // the API server clears the status when the type changes
        }
        if (PortPlanner.hasAddressOfAnother(service, ownRange)) {
            events.warning(
                    service,
                    "OtherLoadBalancer",
                    "Another controller has assigned an address, so Kaptan leaves this Service's"
                            + " status to it. Turn the built-in load balancer off with --disable"
                            + " servicelb");
            return true;
        }
        var desired = ingress(planner.forwardsOf(service), published);
        if (desired.equals(current)) {
            return true;
        }
        try {
            var update =
                    new ServiceBuilder(service)
                            .editStatus()
                            .withNewLoadBalancer()
                            .withIngress(desired)
                            .endLoadBalancer()
                            .endStatus();
            client.resource(update.build()).updateStatus();
            return true;
        } catch (KubernetesClientException conflictOrOutage) {
            return false;
        }
    }

    /** The mode {@code Proxy} keeps the service proxy from routing the address (KEP-1860). */
    private static List<LoadBalancerIngress> ingress(
            List<PortForward> forwards, Set<PortForward> published) {
        if (forwards.stream().noneMatch(published::contains)) {
            return List.of();
        }
        var ports =
                forwards.stream()
                        .map(each ->
                                new PortStatus(
                                        published.contains(each)
                                                ? null
                                                : "kaptan.dev/PortNotPublished",
                                        each.hostPort(),
                                        each.protocol()))
                        .toList();
        return List.of(
                new LoadBalancerIngressBuilder()
                        .withIp(ForwarderContainers.HOST_ADDRESS)
                        .withIpMode("Proxy")
                        .withPorts(ports)
                        .build());
    }

    /** Stops syncing. The published ports keep working. */
    @Override
    public void close() {
        try (client;
                engine;
                events;
                informers;
                controllers) {
            controller.close();
        }
    }
}
