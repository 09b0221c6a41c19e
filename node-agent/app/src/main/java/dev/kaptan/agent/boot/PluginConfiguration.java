package dev.kaptan.agent.boot;

import dev.kaptan.agent.api.ApiDevices;
import dev.kaptan.agent.api.BoundPods;
import dev.kaptan.agent.cdi.CdiDevices;
import dev.kaptan.agent.cdi.CdiSpecs;
import dev.kaptan.agent.csi.DriverRegistration;
import dev.kaptan.agent.csi.KubeletDirectory;
import dev.kaptan.agent.device.DeviceApi;
import dev.kaptan.agent.device.DeviceDrivers;
import dev.kaptan.agent.device.DriverChoice;
import dev.kaptan.agent.device.PodDevices;
import dev.kaptan.agent.device.SliceCleanup;
import dev.kaptan.agent.node.FactFinder;
import dev.kaptan.agent.plugin.PluginSockets;
import dev.kaptan.agent.plugin.PluginWatch;
import dev.kaptan.agent.worker.PodWorkers;
import dev.kaptan.runtime.ContainerRuntime;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutorService;

/** Composes what finds plug-ins of the node, and what talks to drivers of devices. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(DeviceProperties.class)
class PluginConfiguration {

    @Bean(destroyMethod = "close")
    PluginSockets pluginSockets() {
        return new PluginSockets();
    }

    @Bean
    DeviceApi deviceApi(KubernetesClient client, AgentProperties properties) {
        return new ApiDevices(client, properties.nodeName());
    }

    @Bean
    DeviceDrivers deviceDrivers(PluginSockets sockets, DeviceApi api, InstantSource clock) {
        return new DeviceDrivers(sockets, new SliceCleanup(api, clock), DeviceDrivers.PATIENCE);
    }

    @Bean
    PodDevices podDevices(
            DeviceDrivers drivers,
            DeviceApi api,
            ContainerRuntime runtime,
            AgentProperties agent,
            DeviceProperties properties) {
        return new PodDevices(
                agent.dataDir().resolve("devices"),
                agent.simulated() ? DriverChoice.SIMULATED : drivers,
                api,
                new CdiDevices(
                        new CdiSpecs(properties.specifications()),
                        () -> runtime.info().abilities()),
                FactFinder.boot());
    }

    @Bean
    PluginWatch pluginWatch(
            KubeletDirectory kubelet,
            PluginSockets sockets,
            DriverRegistration storage,
            DeviceDrivers devices,
            ExecutorService agentThreads,
            BoundPods pods,
            PodWorkers workers) {
        return new PluginWatch(
                kubelet.registry(),
                kubelet::onHost,
                sockets,
                List.of(storage, devices),
                agentThreads,
                () -> pods.uids().forEach(workers::wake));
    }
}
