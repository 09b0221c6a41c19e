package dev.kaptan.agent.boot;

import dev.kaptan.agent.action.Actions;
import dev.kaptan.agent.admission.Admissions;
import dev.kaptan.agent.api.ApiClaimedVolumes;
import dev.kaptan.agent.api.ApiRuntimeClasses;
import dev.kaptan.agent.api.ApiTokens;
import dev.kaptan.agent.api.BoundPods;
import dev.kaptan.agent.api.NamespaceServices;
import dev.kaptan.agent.api.StaticPodApi;
import dev.kaptan.agent.container.AllowedSysctls;
import dev.kaptan.agent.container.AppArmor;
import dev.kaptan.agent.container.ContainerSpecs;
import dev.kaptan.agent.container.SandboxSpecs;
import dev.kaptan.agent.container.SeccompProfiles;
import dev.kaptan.agent.csi.CsiVolumes;
import dev.kaptan.agent.device.PodDevices;
import dev.kaptan.agent.environment.Environment;
import dev.kaptan.agent.image.ImagePuller;
import dev.kaptan.agent.image.PullRecords;
import dev.kaptan.agent.image.PulledImages;
import dev.kaptan.agent.node.HostMemory;
import dev.kaptan.agent.pressure.Evictions;
import dev.kaptan.agent.probe.Prober;
import dev.kaptan.agent.reference.RecentReferences;
import dev.kaptan.agent.reference.References;
import dev.kaptan.agent.reference.ResourceFields;
import dev.kaptan.agent.reference.RuntimeClasses;
import dev.kaptan.agent.resize.AllocationFiles;
import dev.kaptan.agent.resize.Allocations;
import dev.kaptan.agent.shutdown.NodeShutdown;
import dev.kaptan.agent.simulated.SimulatedVolumes;
import dev.kaptan.agent.spec.Amounts;
import dev.kaptan.agent.volume.ClusterDns;
import dev.kaptan.agent.volume.ContainerMounts;
import dev.kaptan.agent.volume.ImageVolumes;
import dev.kaptan.agent.volume.PodDirectories;
import dev.kaptan.agent.volume.PodFiles;
import dev.kaptan.agent.volume.PodVolumes;
import dev.kaptan.agent.volume.RecursiveReadOnly;
import dev.kaptan.agent.volume.TokenCache;
import dev.kaptan.agent.worker.ContainerKill;
import dev.kaptan.agent.worker.ContainerStart;
import dev.kaptan.agent.worker.Entrance;
import dev.kaptan.agent.worker.Hooks;
import dev.kaptan.agent.worker.NodeRoom;
import dev.kaptan.agent.worker.PodEvents;
import dev.kaptan.agent.worker.PodNetwork;
import dev.kaptan.agent.worker.PodResizes;
import dev.kaptan.agent.worker.PodSteps;
import dev.kaptan.agent.worker.PodWorkers;
import dev.kaptan.agent.worker.RuntimeView;
import dev.kaptan.agent.worker.TerminationMessages;
import dev.kaptan.agent.worker.WakingListener;
import dev.kaptan.agent.worker.WorkerTools;
import dev.kaptan.client.cache.Informers;
import dev.kaptan.client.cache.Resource;
import dev.kaptan.client.trace.PodTrace;
import dev.kaptan.runtime.ContainerRuntime;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;

/** Composes what looks after Pods. */
@Configuration(proxyBeanMethods = false)
class WorkerConfiguration {

    /** Running Pods see a change of a ConfigMap this much later than at their next look. */
    private static final Duration REMEMBERED = Duration.ofSeconds(4);

    @Bean
    PodDirectories podDirectories(AgentProperties properties) {
        try {
            Files.createDirectories(properties.dataDir());
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "set kaptan.agent.data-dir to a directory that can be written, not "
                            + properties.dataDir(),
                    e);
        }
        return new PodDirectories(properties.dataDir());
    }

    @Bean
    ResourceFields resourceFields(AgentProperties properties) {
        int sharers = properties.nodesOnEngine();
        long millis = Runtime.getRuntime().availableProcessors() * 1000L / sharers;
        return new ResourceFields(
                Map.of(
                        "cpu",
                        new Quantity(Long.toString(millis), "m"),
                        "memory",
                        new Quantity(Long.toString(HostMemory.bytes() / sharers))));
    }

    @Bean
    TokenCache tokenCache(KubernetesClient client, InstantSource clock) {
        return new TokenCache(new ApiTokens(client, clock), clock);
    }

    @Bean
    ImagePuller imagePuller(
            ContainerRuntime runtime,
            References references,
            PulledImages pulled,
            AgentProperties properties,
            InstantSource clock) {
        var records = new PullRecords(runtime, properties.pullRecords());
        return new ImagePuller(runtime, references, pulled, records, clock);
    }

    @Bean
    ImageVolumes imageVolumes(
            ContainerRuntime runtime,
            ImagePuller images,
            PodDirectories directories,
            AgentProperties properties,
            RoomProperties room) {
        var pressure = room.pressure();
        var data = properties.dataDir();
        return new ImageVolumes(
                runtime,
                images,
                directories,
                data.resolve("image-volumes"),
                bytes -> !pressure.isShortOfDisk(data, bytes));
    }

    @Bean
    PodVolumes podVolumes(
            PodDirectories directories,
            References references,
            ResourceFields resources,
            TokenCache tokens,
            CsiVolumes drivers,
            ImageVolumes images,
            KubernetesClient client,
            AgentProperties properties,
            MeterRegistry registry,
            InstantSource clock) {
        var claims = new ApiClaimedVolumes(client);
        var recent = new RecentReferences(references, REMEMBERED, clock);
        return new PodVolumes(
                directories,
                references,
                recent,
                resources,
                tokens,
                properties.simulated()
                        ? new SimulatedVolumes(claims, properties.dataDir().resolve("volumes"))
                        : claims,
                drivers,
                images,
                new MeteredMounts(registry));
    }

    @Bean
    TerminationMessages terminationMessages(ContainerRuntime runtime, PodDirectories directories) {
        return new TerminationMessages(runtime, directories);
    }

    @Bean
    PodFiles podFiles(
            PodDirectories directories,
            AgentProperties properties,
            ObjectProvider<HostServices> services,
            ObjectProvider<SharedHost> host) {
        var configured = properties.clusterDns();
        var here = configured.isEmpty() ? hostServices(services, host) : null;
        return new PodFiles(
                directories,
                Path.of("/etc"),
                () ->
                        new ClusterDns(
                                here == null ? configured : here.get().dnsServers(),
                                properties.clusterDomain()));
    }

    /** This agent's own, or those of another one on the same machine. */
    private static @Nullable Supplier<HostServices> hostServices(
            ObjectProvider<HostServices> services, ObjectProvider<SharedHost> host) {
        var own = services.getIfAvailable();
        var shared = host.getIfAvailable();
        if (own != null) {
            return () -> own;
        }
        return shared == null ? null : shared::services;
    }

    @Bean
    Actions actions(ContainerRuntime runtime) {
        return new Actions(runtime);
    }

    @Bean
    Hooks hooks(Actions actions, PodEvents events) {
        return new Hooks(actions, events);
    }

    @Bean
    RuntimeClasses runtimeClasses(KubernetesClient client) {
        return new ApiRuntimeClasses(client);
    }

    @Bean
    PodSteps podSteps(
            BoundPods pods,
            ContainerRuntime runtime,
            RuntimeView view,
            PodDirectories directories,
            PodVolumes volumes,
            PodFiles files,
            References references,
            ImagePuller images,
            ImageVolumes imageVolumes,
            ResourceFields resources,
            Informers informers,
            Hooks hooks,
            PodResizes resizes,
            PodDevices devices,
            PodEvents events,
            ObjectProvider<HostServices> services,
            ObjectProvider<SharedHost> host,
            ExecutorService agentThreads,
            RuntimeClasses classes,
            AgentProperties properties,
            InstantSource clock) {
        var here = hostServices(services, host);
        if (here != null) {
            informers
                    .of(Resource.of(Pod.class, "spec.nodeName=" + properties.nodeName()))
                    .handle(
                            new HostPortHandler(
                                    properties.hostPortAddress(),
                                    (uid, ports) -> here.get().hostPorts(uid, ports)));
        }
        var starts =
                new ContainerStart(
                        runtime,
                        images,
                        imageVolumes,
                        new Environment(references, resources),
                        new NamespaceServices(informers.of(Service.class)),
                        new ContainerMounts(
                                volumes,
                                directories,
                                files,
                                new RecursiveReadOnly(runtime::info, classes)),
                        new ContainerSpecs(
                                HostMemory.bytes(),
                                new SeccompProfiles(properties.dataDir().resolve("seccomp"))),
                        devices,
                        hooks,
                        events,
                        properties.address());
        var kills = new ContainerKill(pods, runtime, hooks, events, agentThreads, clock);
        return new PodSteps(
                runtime,
                view,
                volumes,
                files,
                starts,
                kills,
                resizes,
                devices,
                events,
                () -> here == null ? PodNetwork.OPEN : here.get(),
                properties.address(),
                new SandboxSpecs(classes, properties.hostPortAddress()),
                clock);
    }

    @Bean
    Allocations allocations(
            BoundPods pods, RuntimeView view, PodDirectories directories, WatchedNode node) {
        return new Allocations(
                new AllocationFiles(directories::allocation),
                pods::all,
                view::of,
                () -> allocatable(node.known()));
    }

    @Bean
    PodResizes podResizes(Allocations allocations, ContainerRuntime runtime, PodEvents events) {
        return new PodResizes(allocations, runtime, events, HostMemory.bytes());
    }

    @Bean
    Entrance entrance(
            BoundPods pods,
            RuntimeView view,
            Allocations allocations,
            Evictions evictions,
            NodeRoom room,
            NodeShutdown shutdown,
            WatchedNode node,
            AgentProperties properties) {
        return new Entrance(
                new AllowedSysctls(properties.allowedUnsafeSysctls()),
                new AppArmor(Path.of("/sys/module/apparmor/parameters/enabled")),
                room,
                shutdown::isUnderWay,
                new Admissions(node, pods::all, view::of, allocations, evictions::add));
    }

    private static Amounts allocatable(@Nullable Node node) {
        return node == null || node.getStatus() == null
                ? Amounts.NONE
                : Amounts.of(node.getStatus().getAllocatable());
    }

    @Bean(destroyMethod = "close")
    PodWorkers podWorkers(
            BoundPods pods,
            RuntimeView view,
            PodSteps steps,
            Actions actions,
            TerminationMessages messages,
            PodEvents events,
            StaticPodApi api,
            AgentProperties properties,
            InstantSource clock,
            PodResizes resizes,
            NodeRoom room,
            Entrance entrance,
            ObjectProvider<PodTrace> trace,
            MeterRegistry registry,
            ExecutorService agentThreads) {
        var wakes = new WakingListener(events);
        var prober = new Prober(actions, wakes, agentThreads, clock);
        var tools =
                new WorkerTools(
                        pods,
                        view,
                        steps,
                        prober,
                        messages,
                        events,
                        api,
                        entrance,
                        resizes,
                        room,
                        MeteredPods.of(trace.getIfAvailable(() -> PodTrace.OFF), registry),
                        MeteredPods.starts(registry)::record,
                        properties.address(),
                        clock);
        var workers = new PodWorkers(tools, agentThreads);
        wakes.wake(workers);
        return workers;
    }
}
