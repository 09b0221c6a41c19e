package dev.kaptan.agent.boot;

import dev.kaptan.agent.api.ApiConfigMapAndSecretSource;
import dev.kaptan.agent.api.NodePodSource;
import dev.kaptan.agent.api.PodApiClient;
import dev.kaptan.agent.api.PodEventRecorder;
import dev.kaptan.agent.api.StaticPodAwareApiClient;
import dev.kaptan.agent.boot.config.AgentProperties;
import dev.kaptan.agent.boot.metrics.InstrumentedRuntime;
import dev.kaptan.agent.boot.metrics.PlegMetrics;
import dev.kaptan.agent.boot.metrics.TracedRuntime;
import dev.kaptan.agent.boot.network.HostNetworkServices;
import dev.kaptan.agent.boot.network.ServiceProxyConfiguration;
import dev.kaptan.agent.boot.network.SharedHostNetwork;
import dev.kaptan.agent.boot.server.KubeletApiConfiguration;
import dev.kaptan.agent.csi.CsiRegistrationHandler;
import dev.kaptan.agent.device.DraPluginManager;
import dev.kaptan.agent.eviction.EvictionManager;
import dev.kaptan.agent.eviction.StorageLimitEnforcer;
import dev.kaptan.agent.node.NodeInfoCollector;
import dev.kaptan.agent.node.NodeSettings;
import dev.kaptan.agent.node.NodeStatusReporter;
import dev.kaptan.agent.plugin.PluginWatcher;
import dev.kaptan.agent.reference.ConfigMapAndSecretSource;
import dev.kaptan.agent.shutdown.NodeShutdownManager;
import dev.kaptan.agent.simulated.ContainerSimulator;
import dev.kaptan.agent.simulated.PodScript;
import dev.kaptan.agent.simulated.SimulatedPodRewriter;
import dev.kaptan.agent.staticpod.MirrorPodSyncer;
import dev.kaptan.agent.staticpod.StaticPodSource;
import dev.kaptan.agent.worker.PodEventSink;
import dev.kaptan.agent.worker.PodHost;
import dev.kaptan.agent.worker.PodWorkers;
import dev.kaptan.agent.worker.RuntimePodCache;
import dev.kaptan.client.boot.ActuatorConfiguration;
import dev.kaptan.client.boot.ClientConfiguration;
import dev.kaptan.client.boot.ComponentIdentity;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.trace.PodTracer;
import dev.kaptan.runtime.ContainerRuntime;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;

/** Wires the beans of the node agent. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableConfigurationProperties(AgentProperties.class)
@Import({
    ActuatorConfiguration.class,
    ClientConfiguration.class,
    PodWorkerConfiguration.class,
    CsiConfiguration.class,
    KubeletPluginConfiguration.class,
    EvictionConfiguration.class,
    KubeletApiConfiguration.class,
    ServiceProxyConfiguration.class
})
public class AgentConfiguration {

    @Bean
    ComponentIdentity component(AgentProperties properties) {
        return new ComponentIdentity("kubelet", "kubelet", properties.nodeName());
    }

    @Bean
    InstantSource clock() {
        return InstantSource.system();
    }

    @Bean(destroyMethod = "shutdownNow")
    ExecutorService agentThreads() {
        return Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("agent-", 0).factory());
    }

    /** Looks the Pods up lazily, because their source depends on the container runtime. */
    @Bean
    ContainerSimulator containerSimulator(ObjectProvider<NodePodSource> pods) {
        return new ContainerSimulator(uid -> pods.getObject().pod(uid), PodScript.NONE);
    }

    @Bean(destroyMethod = "close")
    ContainerRuntime containerRuntime(
            AgentProperties properties,
            ContainerSimulator simulator,
            MeterRegistry registry,
            ObjectProvider<PodTracer> trace) {
        var runtime =
                InstrumentedRuntime.of(ContainerRuntimeFactory.of(properties, simulator), registry);
        var traced = trace.getIfAvailable();
        return traced == null ? runtime : TracedRuntime.of(runtime, traced);
    }

    @Bean
    NodePodSource boundPods(
            SharedInformers informers, StaticPodSource statics, AgentProperties properties) {
        return new NodePodSource(
                informers.of(
                        WatchedResource.of(Pod.class, "spec.nodeName=" + properties.nodeName())),
                statics,
                properties.simulated() ? SimulatedPodRewriter::of : UnaryOperator.identity());
    }

    @Bean
    StaticPodSource staticPods(AgentProperties properties, RuntimePodCache view) {
        var directory = properties.staticPodPath();
        return new StaticPodSource(
                directory == null ? properties.dataDir().resolve("manifests") : directory,
                properties.nodeName(),
                uid -> !view.of(uid).isEmpty());
    }

    @Bean
    StaticPodAwareApiClient podApi(KubernetesClient client, NodePodSource pods) {
        return new StaticPodAwareApiClient(client, new PodApiClient(client), pods);
    }

    @Bean
    InformerNodeSource watchedNode(
            SharedInformers informers, KubernetesClient client, AgentProperties properties) {
        return new InformerNodeSource(informers, client, properties);
    }

    @Bean
    MirrorPodSyncer mirrorPods(
            StaticPodSource statics,
            StaticPodAwareApiClient api,
            NodePodSource pods,
            InformerNodeSource node,
            PodWorkers workers,
            InstantSource clock) {
        return new MirrorPodSyncer(
                statics, api, pods::apiObjects, node::cached, workers::wake, clock);
    }

    @Bean
    ConfigMapAndSecretSource references(KubernetesClient client) {
        return new ApiConfigMapAndSecretSource(client);
    }

    @Bean
    PodEventSink podEvents(EventRecorder recorder) {
        return new PodEventRecorder(recorder);
    }

    @Bean
    RuntimePodCache runtimeView(ContainerRuntime runtime, PodHost host, MeterRegistry registry) {
        return new RuntimePodCache(runtime, host::owns, new PlegMetrics(registry));
    }

    @Bean
    NodeStatusReporter nodeReporter(
            KubernetesClient client,
            SharedInformers informers,
            ContainerRuntime runtime,
            EventRecorder recorder,
            AgentProperties properties,
            EvictionManager pressure,
            NodeShutdownManager shutdown,
            ObjectProvider<HostNetworkServices> services,
            ObjectProvider<SharedHostNetwork> host,
            InstantSource clock) {
        var own = services.getIfAvailable();
        var shared = host.getIfAvailable();
        var settings =
                new NodeSettings(
                        properties.nodeName(),
                        properties.address(),
                        properties.listenHost(),
                        properties.listenPort(),
                        properties.nodeLabels(),
                        properties.maxPods(),
                        properties.nodesOnEngine());
        return new NodeStatusReporter(
                client,
                informers.of(ownNode(properties)),
                new NodeInfoCollector(
                        runtime,
                        properties.dataDir(),
                        () -> ContainerRuntimeFactory.waitReason(properties),
                        () -> shutdown.isInProgress() ? NodeShutdownManager.MESSAGE : null,
                        pressure::conditions,
                        () ->
                                own != null
                                        ? own.rulesFailure()
                                        : shared == null ? null : shared.rulesFailure()),
                settings,
                recorder::normal,
                recorder::warning,
                runtime::updatePodCidr,
                clock);
    }

    /** Selects only this node's Node object. */
    static WatchedResource<Node> ownNode(AgentProperties properties) {
        return WatchedResource.of(Node.class, "metadata.name=" + properties.nodeName());
    }

    @Bean
    AgentLoop agentLoop(
            SharedInformers informers,
            AgentProperties properties,
            NodePodSource pods,
            RuntimePodCache view,
            PodHost host,
            PodWorkers workers,
            ContainerRuntime runtime,
            NodeStatusReporter reporter,
            NodeShutdownManager shutdown,
            EvictionManager pressure,
            StorageLimitEnforcer limits,
            MirrorPodSyncer mirrors,
            CsiRegistrationHandler storageDrivers,
            DraPluginManager pluginManager,
            PluginWatcher plugins,
            ExecutorService agentThreads) {
        var statics = new PeriodicTask("static Pods", Duration.ofSeconds(2), mirrors::sync);
        var capacity =
                new PeriodicTask("node pressure", Duration.ofSeconds(10), pressure::synchronize);
        var storage =
                new PeriodicTask(
                        "ephemeral storage limits", Duration.ofSeconds(10), limits::enforce);
        var drivers =
                new PeriodicTask(
                        "drivers",
                        Duration.ofSeconds(2),
                        () -> {
                            if (storageDrivers.syncNodeInfo()) {
                                plugins.scan();
                                pluginManager.cleanUpSlices();
                            }
                        });
        return new AgentLoop(
                informers,
                WatchedResource.of(Pod.class, "spec.nodeName=" + properties.nodeName()),
                pods,
                view,
                host,
                workers,
                runtime,
                reporter,
                shutdown,
                // A simulated node skips the other loops, because its containers use no host
                // resources.
                properties.simulated()
                        ? List.of(statics)
                        : List.of(statics, capacity, storage, drivers),
                agentThreads);
    }
}
