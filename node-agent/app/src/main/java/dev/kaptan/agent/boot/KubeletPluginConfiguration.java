package dev.kaptan.agent.boot;

import dev.kaptan.agent.api.DraApiClient;
import dev.kaptan.agent.api.NodePodSource;
import dev.kaptan.agent.boot.config.AgentProperties;
import dev.kaptan.agent.boot.config.CdiProperties;
import dev.kaptan.agent.cdi.CdiDeviceInjector;
import dev.kaptan.agent.cdi.CdiSpecReader;
import dev.kaptan.agent.csi.CsiRegistrationHandler;
import dev.kaptan.agent.csi.KubeletDirectory;
import dev.kaptan.agent.device.DraApi;
import dev.kaptan.agent.device.DraManager;
import dev.kaptan.agent.device.DraPluginManager;
import dev.kaptan.agent.device.ResourceSliceWiper;
import dev.kaptan.agent.node.NodeInfoCollector;
import dev.kaptan.agent.plugin.PluginSocketClient;
import dev.kaptan.agent.plugin.PluginWatcher;
import dev.kaptan.agent.worker.PodWorkers;
import dev.kaptan.runtime.ContainerRuntime;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutorService;

/** Wires kubelet plugin discovery and the beans that communicate with DRA drivers. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(CdiProperties.class)
class KubeletPluginConfiguration {

    @Bean(destroyMethod = "close")
    PluginSocketClient pluginSockets() {
        return new PluginSocketClient();
    }

    @Bean
    DraApi deviceApi(KubernetesClient client, AgentProperties properties) {
        return new DraApiClient(client, properties.nodeName());
    }

    @Bean
    DraPluginManager deviceDrivers(PluginSocketClient sockets, DraApi api, InstantSource clock) {
        return new DraPluginManager(
                sockets, new ResourceSliceWiper(api, clock), DraPluginManager.TIMEOUT);
    }

    @Bean
    DraManager podDevices(
            DraPluginManager drivers,
            DraApi api,
            ContainerRuntime runtime,
            AgentProperties agent,
            CdiProperties properties) {
        return new DraManager(
                agent.dataDir().resolve("devices"),
                drivers,
                api,
                new CdiDeviceInjector(
                        new CdiSpecReader(properties.specifications()),
                        () -> runtime.info().features()),
                NodeInfoCollector.bootId());
    }

    @Bean
    PluginWatcher pluginWatch(
            KubeletDirectory kubelet,
            PluginSocketClient sockets,
            CsiRegistrationHandler storage,
            DraPluginManager devices,
            ExecutorService agentThreads,
            NodePodSource pods,
            PodWorkers workers) {
        return new PluginWatcher(
                kubelet.registry(),
                kubelet::toHostPath,
                sockets,
                List.of(storage, devices),
                agentThreads,
                () -> pods.uids().forEach(workers::wake));
    }
}
