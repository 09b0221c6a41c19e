package dev.kaptan.standalone.ports;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.controller.ingress.IngressController;
import dev.kaptan.helpers.BuiltInComponent;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.linux.Rootless;
import dev.kaptan.plugin.controller.ReconcileResult;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.service.ObjectIsolation;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.platform.NodeContainerEnvironment;
import dev.kaptan.standalone.supervisor.SupervisorClient;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.LoadBalancerIngressBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PortStatus;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServiceStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the host's ports in sync with the Services of type LoadBalancer and NodePort. Like the
 * service controller of a cloud provider, it writes a LoadBalancer's address once that works.
 */
public final class PortPublisher implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PortPublisher.class);
    private static final String COMPONENT = "port-publisher";
    private static final String ALL = "services";
    private static final String NOT_PUBLISHED = "PortNotPublished";

    /** Retries ports that were in use, and replaces forwarders that someone has removed. */
    private static final Duration RESYNC = Duration.ofSeconds(20);

    private final KubernetesClient client;
    private final PortForwarders forwarders;
    private final PortPlanner planner;
    private final MappedPorts mapped;

    /** Null if the host reaches the Services by itself, so that only the mappings are published. */
    private final @Nullable IpPrefix ownRange;

    private final @Nullable Informer<Pod> pods;
    private final ObjectIsolation<HasMetadata> isolation;
    private final EventRecorder events;
    private final SharedInformers informers;
    private final Informer<Service> services;
    private final ControllerFactory controllers;
    private final Controller<String> controller;

    /** Returns whether the host reaches this process's network only through published ports. */
    public static boolean isNeeded() {
        return Rootless.isEntered() || NodeContainerEnvironment.publishingEngine() != null;
    }

    /**
     * Starts publishing the options' port mappings, and the Services if {@link #isNeeded}.
     *
     * @param client closed with the publisher
     */
    public static PortPublisher start(KubernetesClient client, ClusterOptions options)
            throws IOException {
        boolean loadBalancers =
                options.features().components().runs(BuiltInComponent.SERVICELB.key());
        var range = options.services().loadBalancerRange();
        var engine = NodeContainerEnvironment.publishingEngine();
        if (engine != null) {
            return new PortPublisher(
                    client,
                    new EngineForwarders(engine),
                    new PortPlanner(loadBalancers, port -> port, false),
                    range,
                    MappedPorts.of(options, port -> port, false));
        }
        if (!Rootless.isEntered()) {
            return new PortPublisher(
                    client,
                    new RelayForwarders(),
                    new PortPlanner(loadBalancers, port -> port, false),
                    null,
                    MappedPorts.of(options, port -> port, true));
        }
        var supervisor = new SupervisorClient(new DataDirectoryLayout(options.dataDirectory()));
        return new PortPublisher(
                client,
                new SupervisorForwarders(supervisor),
                new PortPlanner(loadBalancers, Rootless::publishedPort, true),
                range,
                MappedPorts.of(options, Rootless::publishedPort, false));
    }

    /**
     * Starts publishing the ports of a node container.
     *
     * @param dockerHost the engine that runs this container
     * @param loadBalancers false if another controller manages LoadBalancer Services
     * @param ownRange where the built-in load balancer, which a restored cluster may have had,
     *     assigns addresses
     */
    public static PortPublisher throughEngine(
            KubernetesClient client, String dockerHost, boolean loadBalancers, IpPrefix ownRange) {
        return new PortPublisher(
                client,
                new EngineForwarders(dockerHost),
                new PortPlanner(loadBalancers, port -> port, false),
                ownRange,
                MappedPorts.NONE);
    }

    private PortPublisher(
            KubernetesClient client,
            PortForwarders forwarders,
            PortPlanner planner,
            @Nullable IpPrefix ownRange,
            MappedPorts mapped) {
        this.mapped = mapped;
        this.ownRange = ownRange;
        this.client = client;
        this.forwarders = forwarders;
        this.planner = planner;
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
        pods = mapped.targets().isEmpty() ? null : informers.of(Pod.class);
        if (pods != null) {
            pods.handle(
                    InformerEventHandler.onAny(pod -> {
                        if (mapped.concerns(pod)) {
                            controller.queue().add(ALL);
                        }
                    }));
        }
        informers.start();
        controller.start();
    }

    private ReconcileResult sync() throws InterruptedException {
        if (!services.synced()) {
            return ReconcileResult.retry();
        }
        var fixed =
                mapped.forwards(
                        services.store().list(),
                        pods == null ? List.of() : pods.store().list(),
                        planner.loadBalancers());
        var range = ownRange;
        var all = range == null ? List.<Service>of() : services.store().list();
        var published = new HashSet<PortForward>();
        try {
            publish(all, fixed, published);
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
                            isolation.call(
                                    service,
                                    () ->
                                            writeStatus(
                                                    service,
                                                    published,
                                                    Objects.requireNonNull(range))));
        }
        if (!isolation.endSync() || !written) {
            return ReconcileResult.retry();
        }
        boolean unused =
                fixed.isEmpty()
                        && all.stream().allMatch(service -> planner.forwardsOf(service).isEmpty());
        return unused ? ReconcileResult.done() : ReconcileResult.requeueAfter(RESYNC);
    }

    private void publish(
            Collection<Service> all, List<PortForward> fixed, Set<PortForward> published)
            throws IOException, InterruptedException {
        var running = forwarders.running();
        var claims = planner.plan(all, running.keySet());
        var granted =
                Stream.concat(
                                fixed.stream(),
                                claims.stream()
                                        .filter(claim -> claim.refusal() == null)
                                        .map(PortPlanner.Claim::forward)
                                        .filter(forward ->
                                                fixed.stream().noneMatch(forward::isHiddenBy)))
                        .map(PortForward::key)
                        .collect(Collectors.toSet());
        for (var each : running.entrySet()) {
            if (!granted.contains(each.getKey())) {
                forwarders.remove(each.getValue());
            }
        }
        for (var forward : fixed) {
            try {
                if (!running.containsKey(forward.key())) {
                    forwarders.start(forward);
                }
            } catch (PortRefusedException e) {
                LOG.warn(
                        "Port {} of --publish is not open: {}", forward.listener(), e.getMessage());
            }
        }
        var problems = new LinkedHashMap<PortPlanner.Claim, String>();
        for (var claim : claims) {
            var problem = claim.refusal();
            var mapping = fixed.stream().filter(claim.forward()::isHiddenBy).findFirst();
            if (problem == null && mapping.isPresent()) {
                problem =
                        mapping.get().at(claim.forward().hostAddress()).equals(claim.forward())
                                ? null
                                : "--publish uses it";
            } else if (problem == null && !running.containsKey(claim.forward().key())) {
                try {
                    start(claim);
                } catch (PortRefusedException e) {
                    problem = String.valueOf(e.getMessage());
                }
            }
            if (problem == null) {
                published.add(claim.forward());
            } else {
                problems.put(claim, problem);
            }
        }
        problems.forEach((claim, problem) -> report(claim, problem, published));
    }

    /** A port that is missing only on localhost is no reason for a warning. */
    private void report(PortPlanner.Claim claim, String problem, Set<PortForward> published) {
        planner.atOwnAddress(claim)
                .filter(published::contains)
                .ifPresentOrElse(
                        own ->
                                events.normal(
                                        claim.service(),
                                        "PortPublished",
                                        "Port %d is published only at %s, not on localhost: %s"
                                                .formatted(
                                                        own.servicePort(),
                                                        own.listener(),
                                                        problem)),
                        () -> warn(claim.service(), claim.forward(), problem));
    }

    private void start(PortPlanner.Claim claim)
            throws PortRefusedException, IOException, InterruptedException {
        var forward = claim.forward();
        forwarders.start(forward);
        if (forward.hostPort() != forward.servicePort()
                && planner.balancerPortsOf(claim.service()).contains(forward)) {
            events.normal(
                    claim.service(),
                    "PortPublished",
                    "Port %d is published as %d, because only root may listen on ports below %d"
                            .formatted(
                                    forward.servicePort(),
                                    forward.hostPort(),
                                    Rootless.lowestPort()));
        }
    }

    private void warn(Service service, PortForward forward, @Nullable String problem) {
        events.warning(
                service,
                NOT_PUBLISHED,
                "Port %s is not published on the host: %s".formatted(forward.listener(), problem));
    }

    /** Returns whether the status is now correct. */
    private boolean writeStatus(Service service, Set<PortForward> published, IpPrefix range) {
        var status = new ServiceStatusBuilder(service.getStatus());
        boolean lacksAllPorts = false;
        if (planner.isLoadBalancerOf(service) && PortPlanner.hasAddressOfAnother(service, range)) {
            events.warning(
                    service,
                    "OtherLoadBalancer",
                    "Another controller has assigned an address, so Kaptan leaves this Service's"
                            + " status to it. Turn the built-in load balancer off with --disable"
                            + " servicelb");
        } else if (planner.isLoadBalancerOf(service)) {
            var ingress = ingress(planner.balancerPortsOf(service), published);
            status.withNewLoadBalancer().withIngress(ingress).endLoadBalancer();
            lacksAllPorts = ingress.isEmpty();
        }
        // The API server clears the address when the type changes, but no condition.
        if (!lacksAllPorts) {
            status.removeMatchingFromConditions(PortPublisher::isOwn);
        } else if (!status.hasMatchingCondition(PortPublisher::isOwn)) {
            status.addToConditions(noPortIsPublished());
        }
        if (status.build().equals(service.getStatus())) {
            return true;
        }
        try {
            client.resource(new ServiceBuilder(service).withStatus(status.build()).build())
                    .updateStatus();
            return true;
        } catch (KubernetesClientException conflictOrOutage) {
            return false;
        }
    }

    private static Condition noPortIsPublished() {
        return new ConditionBuilder()
                .withType(IngressController.PORTS_ERROR)
                .withStatus("True")
                .withReason(NOT_PUBLISHED)
                .withMessage("No port is published on the host")
                .withLastTransitionTime(Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
                .build();
    }

    private static boolean isOwn(ConditionBuilder condition) {
        return NOT_PUBLISHED.equals(condition.getReason());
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
                                                : "kaptan.dev/" + NOT_PUBLISHED,
                                        each.hostPort(),
                                        each.protocol()))
                        .toList();
        return List.of(
                new LoadBalancerIngressBuilder()
                        .withIp(forwards.getFirst().hostAddress())
                        .withIpMode("Proxy")
                        .withPorts(ports)
                        .build());
    }

    /** Stops syncing. The published ports keep working. */
    @Override
    public void close() {
        try (client;
                forwarders;
                events;
                informers;
                controllers) {
            controller.close();
        }
    }
}
