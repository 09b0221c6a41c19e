package dev.kaptan.standalone.run.component;

import ch.qos.logback.classic.Logger;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.staticpod.MirrorPodSyncer;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.connect.ComponentIdentity;
import dev.kaptan.cluster.component.Backend;
import dev.kaptan.cluster.component.Component;
import dev.kaptan.cluster.component.ComponentClients;
import dev.kaptan.cluster.component.ControllerManagerComponent;
import dev.kaptan.cluster.component.SchedulerComponent;
import dev.kaptan.cluster.component.Telemetry;
import dev.kaptan.gateway.node.LocalEndpoints;
import dev.kaptan.plugin.controller.ReconcileResult;
import dev.kaptan.service.Cleanups;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.store.StoreComponent;

import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.HostIP;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Shows the control plane and the DNS server as mirror Pods of the first node, with kubeadm's names
 * and labels (ADR 138). Clients expect Pods in {@code kube-system}.
 */
final class ControlPlanePods implements Component {
    static final String NAME = "control-plane-pods";

    private static final String NAMESPACE = "kube-system";
    private static final String IMAGE = "kaptan";
    private static final Duration UNREADY_RESYNC = Duration.ofSeconds(1);
    private static final List<String> READINESS = List.of("Ready", "ContainersReady");

    private enum Part {
        API_SERVER("kube-apiserver", Backend.API_SERVER, "dev.kaptan.gateway.", "dev.kaptan.api."),
        STORE(
                "etcd",
                StoreComponent.NAME,
                "dev.kaptan.state.",
                "dev.kaptan.store.",
                "org.apache.ratis."),
        CONTROLLERS(
                "kube-controller-manager",
                ControllerManagerComponent.NAME,
                "dev.kaptan.controller."),
        SCHEDULER("kube-scheduler", SchedulerComponent.NAME, "dev.kaptan.scheduler."),
        DNS("kube-dns", "", "dev.kaptan.network.dns.");

        private final String container;
        private final String component;

        @SuppressWarnings("ImmutableEnumChecker") // List.of
        private final List<String> packages;

        Part(String container, String component, String... packages) {
            this.container = container;
            this.component = component;
            this.packages = List.of(packages);
        }
    }

    private final ClusterOptions options;
    private final String node;
    private final ComponentClients clients;
    private final LocalEndpoints endpoints;
    private final Supplier<List<String>> unready;
    private final Map<Part, ComponentLog> logs = new EnumMap<>(Part.class);
    private final String started = now();

    /**
     * @param unready returns the names of the components that are not ready
     */
    ControlPlanePods(
            ClusterOptions options,
            ComponentClients clients,
            LocalEndpoints endpoints,
            Supplier<List<String>> unready) {
        this.options = options;
        this.node = options.nodeNames().getFirst();
        this.clients = clients;
        this.endpoints = endpoints;
        this.unready = unready;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Status start(Cleanups stop) {
        for (var part : Part.values()) {
            logs.put(part, startLog(part, stop));
        }
        var connection =
                clients.connect(
                        new ComponentIdentity(NAME, NAME, ""), Telemetry.none().meters(), stop);
        var informers = stop.own(connection.newInformers());
        var pods = informers.of(Pod.class);
        var nodes = informers.of(Node.class);
        var controller =
                stop.own(
                        connection
                                .queues()
                                .<Part>controller(
                                        NAME,
                                        1,
                                        part -> sync(part, connection.client(), pods, nodes)));
        pods.handle(
                InformerEventHandler.onAny(pod -> {
                    var part =
                            partOf(pod.getMetadata().getNamespace(), pod.getMetadata().getName());
                    if (part != null) {
                        controller.queue().add(part);
                    }
                }));
        nodes.handle(
                InformerEventHandler.onAny(changed -> {
                    if (changed.getMetadata().getName().equals(node)) {
                        logs.keySet().forEach(controller.queue()::add);
                    }
                }));
        endpoints.servePods(stream -> logOf(stream, pods));
        informers.start();
        controller.start();
        return Status.READY;
    }

    private static ComponentLog startLog(Part part, Cleanups stop) {
        var log = new ComponentLog(part.packages);
        log.start();
        stop.add(log::stop);
        if (LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME) instanceof Logger root) {
            root.addAppender(log);
            stop.add(() -> root.detachAppender(log));
        }
        return log;
    }

    private @Nullable Part partOf(String namespace, String name) {
        return !namespace.equals(NAMESPACE)
                ? null
                : logs.keySet().stream()
                        .filter(part -> podName(part).equals(name))
                        .findFirst()
                        .orElse(null);
    }

    private String podName(Part part) {
        return part.container + "-" + node;
    }

    /** A kubelet's path is {@code /operation/namespace/pod}, and may continue. */
    private @Nullable ComponentLog logOf(ApiResponse.NodeStream stream, Informer<Pod> pods) {
        var path = URI.create(stream.pathAndQuery()).getPath().split("/", -1);
        var part = path.length < 4 ? null : partOf(path[2], path[3]);
        var pod = part == null ? null : pods.store().get(NAMESPACE, podName(part));
        return pod != null && MirrorPodSyncer.isOfProcess(pod) ? logs.get(part) : null;
    }

    /** The API server of another host could not serve the logs. */
    private boolean isShown(Part part) {
        return options.controlPlane() == null
                && switch (part) {
                    case API_SERVER -> true;
                    case STORE -> options.etcd() == null;
                    case CONTROLLERS, SCHEDULER ->
                            !options.features().components().disabled().contains(part.component);
                    case DNS -> !(options.engine() instanceof NodeEngine.Simulated);
                };
    }

    private ReconcileResult sync(
            Part part, KubernetesClient client, Informer<Pod> pods, Informer<Node> nodes) {
        if (!pods.synced()) {
            return ReconcileResult.retry();
        }
        var owner = nodes.store().get(null, node);
        var pod = pods.store().get(NAMESPACE, podName(part));
        if (owner == null || (pod != null && !MirrorPodSyncer.isOfProcess(pod))) {
            return ReconcileResult.done();
        }
        if (pod == null) {
            if (isShown(part)) {
                client.resource(MirrorPodSyncer.buildMirrorPod(staticPod(part), owner)).create();
            }
            return ReconcileResult.done();
        }
        if (!isShown(part)) {
            client.resource(pod).withGracePeriod(0).delete();
            return ReconcileResult.done();
        }
        boolean ready =
                part == Part.DNS
                        ? Readiness.isNodeReady(owner)
                        : !unready.get().contains(part.component);
        var status = status(part, pod.getStatus(), ready);
        if (!status.equals(pod.getStatus())) {
            client.resource(new PodBuilder(pod).withStatus(status).build()).updateStatus();
        }
        return ready || part == Part.DNS
                ? ReconcileResult.done()
                : ReconcileResult.requeueAfter(UNREADY_RESYNC);
    }

    private Pod staticPod(Part part) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace(NAMESPACE)
                .withName(podName(part))
                .withUid(PodAccessors.PROCESS_SOURCE + "-" + part.container)
                .withLabels(
                        part == Part.DNS
                                ? Map.of("k8s-app", part.container)
                                : Map.of("component", part.container, "tier", "control-plane"))
                .addToAnnotations(PodAccessors.CONFIG_SOURCE, PodAccessors.PROCESS_SOURCE)
                .endMetadata()
                .withNewSpec()
                .withNodeName(node)
                .withHostNetwork(true)
                .withPriorityClassName("system-node-critical")
                .addNewToleration()
                .withOperator("Exists")
                .endToleration()
                .addNewContainer()
                .withName(part.container)
                .withImage(IMAGE)
                .endContainer()
                .endSpec()
                .build();
    }

    /** Each start of the process counts as a restart of the container. */
    private PodStatus status(Part part, PodStatus before, boolean ready) {
        var last = before.getContainerStatuses().stream().findFirst().orElse(null);
        var running = last == null || last.getState() == null ? null : last.getState().getRunning();
        int restarts =
                last == null || running == null
                        ? 0
                        : last.getRestartCount() + (started.equals(running.getStartedAt()) ? 0 : 1);
        var container =
                new ContainerStatusBuilder()
                        .withName(part.container)
                        .withImage(IMAGE)
                        .withImageID("")
                        .withReady(ready)
                        .withStarted(true)
                        .withRestartCount(restarts)
                        .withNewState()
                        .withNewRunning(started)
                        .endState()
                        .withNewLastState()
                        .endLastState();
        var address = options.hostAddresses(0).getFirst();
        var status =
                new PodStatusBuilder(before)
                        .withPhase("Running")
                        .withContainerStatuses(container.build())
                        .withHostIP(address)
                        .withHostIPs(new HostIP(address))
                        .withPodIP(address)
                        .withPodIPs(new PodIP(address))
                        .withStartTime(
                                before.getStartTime() == null ? started : before.getStartTime());
        for (var type : List.of("PodScheduled", "Initialized", "ContainersReady", "Ready")) {
            var value = ready || !READINESS.contains(type) ? "True" : "False";
            if (!status.hasMatchingCondition(
                    each -> each.getType().equals(type) && each.getStatus().equals(value))) {
                status.removeMatchingFromConditions(each -> each.getType().equals(type))
                        .addToConditions(
                                new PodConditionBuilder()
                                        .withType(type)
                                        .withStatus(value)
                                        .withLastTransitionTime(now())
                                        .build());
            }
        }
        return status.build();
    }

    private static String now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
