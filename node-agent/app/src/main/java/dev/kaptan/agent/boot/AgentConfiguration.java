package dev.kaptan.agent.boot;

import dev.kaptan.agent.api.ApiPods;
import dev.kaptan.agent.api.ApiReferences;
import dev.kaptan.agent.api.BoundPods;
import dev.kaptan.agent.api.RecordedPodEvents;
import dev.kaptan.agent.api.StaticPodApi;
import dev.kaptan.agent.csi.DriverRegistration;
import dev.kaptan.agent.device.DeviceDrivers;
import dev.kaptan.agent.manifest.Mirrors;
import dev.kaptan.agent.manifest.StaticPods;
import dev.kaptan.agent.node.FactFinder;
import dev.kaptan.agent.node.NodeReporter;
import dev.kaptan.agent.node.NodeSettings;
import dev.kaptan.agent.plugin.PluginWatch;
import dev.kaptan.agent.pressure.PressureLoop;
import dev.kaptan.agent.pressure.StorageLimits;
import dev.kaptan.agent.reference.References;
import dev.kaptan.agent.shutdown.NodeShutdown;
import dev.kaptan.agent.simulated.SimulatedPod;
import dev.kaptan.agent.volume.PodVolumes;
import dev.kaptan.agent.worker.PodEvents;
import dev.kaptan.agent.worker.PodWorkers;
import dev.kaptan.agent.worker.RuntimeView;
import dev.kaptan.client.boot.ActuatorConfiguration;
import dev.kaptan.client.boot.ClientConfiguration;
import dev.kaptan.client.boot.Component;
import dev.kaptan.client.cache.Informers;
import dev.kaptan.client.cache.Resource;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.trace.PodTrace;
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

/** Composes the node agent. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableConfigurationProperties(AgentProperties.class)
@Import({
    ActuatorConfiguration.class,
    ClientConfiguration.class,
    WorkerConfiguration.class,
    CsiConfiguration.class,
    PluginConfiguration.class,
    RoomConfiguration.class,
    KubeletApiConfiguration.class,
    ServiceProxyConfiguration.class
})
public class AgentConfiguration {

    @Bean
    Component component(AgentProperties properties) {
        return new Component("kubelet", "kubelet", properties.nodeName());
    }

    @Bean
    InstantSource clock() {
        return InstantSource.system();
    }

    @Bean(destroyMethod = "shutdownNow")
    ExecutorService agentThreads() {
        return Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("agent-", 0).factory());
    }

    @Bean(destroyMethod = "close")
    ContainerRuntime containerRuntime(
            AgentProperties properties, MeterRegistry registry, ObjectProvider<PodTrace> trace) {
        var runtime = MeteredRuntime.of(NodeRuntime.of(properties), registry);
        var traced = trace.getIfAvailable();
        return traced == null ? runtime : TracedRuntime.of(runtime, traced);
    }

    @Bean
    BoundPods boundPods(Informers informers, StaticPods statics, AgentProperties properties) {
        return new BoundPods(
                informers.of(Resource.of(Pod.class, "spec.nodeName=" + properties.nodeName())),
                statics,
                properties.simulated() ? SimulatedPod::of : UnaryOperator.identity());
    }

    @Bean
    StaticPods staticPods(AgentProperties properties, RuntimeView view) {
        var directory = properties.staticPodPath();
        return new StaticPods(
                directory == null ? properties.dataDir().resolve("manifests") : directory,
                properties.nodeName(),
                uid -> !view.of(uid).isEmpty());
    }

    @Bean
    StaticPodApi podApi(KubernetesClient client, BoundPods pods) {
        return new StaticPodApi(client, new ApiPods(client), pods);
    }

    @Bean
    WatchedNode watchedNode(
            Informers informers, KubernetesClient client, AgentProperties properties) {
        return new WatchedNode(informers, client, properties);
    }

    @Bean
    Mirrors mirrors(
            StaticPods statics,
            StaticPodApi api,
            BoundPods pods,
            WatchedNode node,
            PodWorkers workers,
            InstantSource clock) {
        return new Mirrors(statics, api, pods::objects, node::known, workers::wake, clock);
    }

    @Bean
    References references(KubernetesClient client) {
        return new ApiReferences(client);
    }

    @Bean
    PodEvents podEvents(EventRecorder recorder) {
        return new RecordedPodEvents(recorder);
    }

    @Bean
    RuntimeView runtimeView(ContainerRuntime runtime, PodVolumes volumes, MeterRegistry registry) {
        return new RuntimeView(runtime, volumes::owns, new MeteredLooks(registry));
    }

    @Bean
    NodeReporter nodeReporter(
            KubernetesClient client,
            Informers informers,
            ContainerRuntime runtime,
            EventRecorder recorder,
            AgentProperties properties,
            PressureLoop pressure,
            NodeShutdown shutdown,
            ObjectProvider<HostServices> services,
            ObjectProvider<SharedHost> host,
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
        return new NodeReporter(
                client,
                informers.of(ownNode(properties)),
                new FactFinder(
                        runtime,
                        properties.dataDir(),
                        () -> NodeRuntime.news(properties),
                        () -> shutdown.isUnderWay() ? NodeShutdown.MESSAGE : null,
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

    /** The object of this node alone. */
    static Resource<Node> ownNode(AgentProperties properties) {
        return Resource.of(Node.class, "metadata.name=" + properties.nodeName());
    }

    @Bean
    AgentLoop agentLoop(
            Informers informers,
            AgentProperties properties,
            BoundPods pods,
            RuntimeView view,
            PodVolumes volumes,
            PodWorkers workers,
            ContainerRuntime runtime,
            NodeReporter reporter,
            NodeShutdown shutdown,
            PressureLoop pressure,
            StorageLimits limits,
            Mirrors mirrors,
            DriverRegistration storageDrivers,
            DeviceDrivers deviceDrivers,
            PluginWatch plugins,
            ExecutorService agentThreads) {
        var statics = new Repeated("static Pods", Duration.ofSeconds(2), mirrors::look);
        var room = new Repeated("the node's room", Duration.ofSeconds(10), pressure::look);
        var storage = new Repeated("limits on disk", Duration.ofSeconds(10), limits::look);
        var drivers =
                new Repeated(
                        "drivers",
                        Duration.ofSeconds(2),
                        () -> {
                            if (storageDrivers.look()) {
                                plugins.look();
                                deviceDrivers.look();
                            }
                        });
        return new AgentLoop(
                informers,
                Resource.of(Pod.class, "spec.nodeName=" + properties.nodeName()),
                pods,
                view,
                volumes,
                workers,
                runtime,
                reporter,
                shutdown,
                // containers that only seem to run take nothing of the machine's disk
                properties.simulated()
                        ? List.of(statics)
                        : List.of(statics, room, storage, drivers),
                agentThreads);
    }
}
