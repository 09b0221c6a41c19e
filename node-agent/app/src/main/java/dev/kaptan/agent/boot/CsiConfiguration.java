package dev.kaptan.agent.boot;

import dev.kaptan.agent.api.NodePodSource;
import dev.kaptan.agent.api.StorageApiClient;
import dev.kaptan.agent.boot.config.AgentProperties;
import dev.kaptan.agent.boot.config.CsiProperties;
import dev.kaptan.agent.csi.CsiDriversStore;
import dev.kaptan.agent.csi.CsiMounter;
import dev.kaptan.agent.csi.CsiRegistrationHandler;
import dev.kaptan.agent.csi.KubeletDirectory;
import dev.kaptan.agent.csi.KubeletDirectorySelector;
import dev.kaptan.agent.csi.StorageApi;
import dev.kaptan.agent.csi.VolumeAttachmentTracker;
import dev.kaptan.agent.node.NodeInfoCollector;
import dev.kaptan.agent.plugin.PluginSocketClient;
import dev.kaptan.agent.reference.ConfigMapAndSecretSource;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.volume.ProjectedTokenCache;
import dev.kaptan.client.event.EventRecorder;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import java.io.IOException;
import java.time.InstantSource;

/** Wires the beans that communicate with CSI drivers. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(CsiProperties.class)
class CsiConfiguration {

    @Bean
    KubeletDirectory kubeletDirectory(AgentProperties agent, CsiProperties properties) {
        try {
            return KubeletDirectorySelector.select(agent.dataDir(), properties.kubeletDir());
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "set kaptan.agent.csi.kubelet-dir to a writable directory", e);
        }
    }

    @Bean
    CsiDriversStore drivers() {
        return new CsiDriversStore();
    }

    @Bean
    StorageApi storageApi(
            KubernetesClient client, AgentProperties properties, EventRecorder events) {
        return new StorageApiClient(client, properties.nodeName(), events);
    }

    @Bean
    VolumeAttachmentTracker attachments(
            KubeletDirectory kubelet, StorageApi api, InstantSource clock) {
        return new VolumeAttachmentTracker(kubelet, api, clock);
    }

    @Bean
    CsiMounter csiVolumes(
            KubeletDirectory kubelet,
            CsiDriversStore drivers,
            VolumeAttachmentTracker attachments,
            StorageApi api,
            ConfigMapAndSecretSource configSource,
            ProjectedTokenCache tokens,
            AgentProperties properties,
            ObjectProvider<NodePodSource> pods) {
        return new CsiMounter(
                kubelet,
                drivers,
                attachments,
                api,
                configSource,
                tokens,
                new CsiMounter.NodeIdentity(properties.nodeName(), NodeInfoCollector.bootId()),
                uid -> {
                    var pod = pods.getObject().pod(uid);
                    return pod != null && !PodAccessors.isDeleted(pod);
                });
    }

    @Bean
    CsiRegistrationHandler driverRegistration(
            PluginSocketClient sockets,
            CsiDriversStore drivers,
            VolumeAttachmentTracker attachments,
            StorageApi api,
            InformerNodeSource node) {
        return new CsiRegistrationHandler(
                sockets,
                drivers,
                attachments,
                api,
                () -> {
                    var own = node.cached();
                    return own == null ? null : own.getMetadata().getUid();
                });
    }
}
