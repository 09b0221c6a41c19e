package dev.kaptan.agent.boot;

import dev.kaptan.agent.api.ApiStorage;
import dev.kaptan.agent.api.BoundPods;
import dev.kaptan.agent.csi.Attachments;
import dev.kaptan.agent.csi.CsiVolumes;
import dev.kaptan.agent.csi.DriverRegistration;
import dev.kaptan.agent.csi.Drivers;
import dev.kaptan.agent.csi.KubeletChoice;
import dev.kaptan.agent.csi.KubeletDirectory;
import dev.kaptan.agent.csi.StorageApi;
import dev.kaptan.agent.node.FactFinder;
import dev.kaptan.agent.plugin.PluginSockets;
import dev.kaptan.agent.reference.References;
import dev.kaptan.agent.spec.PodFacts;
import dev.kaptan.agent.volume.TokenCache;
import dev.kaptan.client.event.EventRecorder;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import java.io.IOException;
import java.time.InstantSource;

/** Composes what talks to CSI drivers. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(CsiProperties.class)
class CsiConfiguration {

    @Bean
    KubeletDirectory kubeletDirectory(AgentProperties agent, CsiProperties properties) {
        try {
            return KubeletChoice.make(agent.dataDir(), properties.kubeletDir());
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "set kaptan.agent.csi.kubelet-dir to a directory that can be written", e);
        }
    }

    @Bean
    Drivers drivers() {
        return new Drivers();
    }

    @Bean
    StorageApi storageApi(
            KubernetesClient client, AgentProperties properties, EventRecorder events) {
        return new ApiStorage(client, properties.nodeName(), events);
    }

    @Bean
    Attachments attachments(KubeletDirectory kubelet, StorageApi api, InstantSource clock) {
        return new Attachments(kubelet, api, clock);
    }

    @Bean
    CsiVolumes csiVolumes(
            KubeletDirectory kubelet,
            Drivers drivers,
            Attachments attachments,
            StorageApi api,
            References references,
            TokenCache tokens,
            AgentProperties properties,
            ObjectProvider<BoundPods> pods) {
        return new CsiVolumes(
                kubelet,
                drivers,
                attachments,
                api,
                references,
                tokens,
                new CsiVolumes.NodeIdentity(properties.nodeName(), FactFinder.boot()),
                uid -> {
                    var pod = pods.getObject().pod(uid);
                    return pod != null && !PodFacts.deleted(pod);
                });
    }

    @Bean
    DriverRegistration driverRegistration(
            PluginSockets sockets,
            Drivers drivers,
            Attachments attachments,
            StorageApi api,
            WatchedNode node) {
        return new DriverRegistration(
                sockets,
                drivers,
                attachments,
                api,
                () -> {
                    var own = node.known();
                    return own == null ? null : own.getMetadata().getUid();
                });
    }
}
