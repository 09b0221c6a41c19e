package dev.kaptan.agent.boot;

import dev.kaptan.agent.api.NodePodSource;
import dev.kaptan.agent.boot.config.AgentProperties;
import dev.kaptan.agent.boot.config.EvictionProperties;
import dev.kaptan.agent.boot.config.ShutdownProperties;
import dev.kaptan.agent.eviction.ContainerThreadCounter;
import dev.kaptan.agent.eviction.EvictionManager;
import dev.kaptan.agent.eviction.ImageGcManager;
import dev.kaptan.agent.eviction.PendingEvictions;
import dev.kaptan.agent.eviction.PodUsageCollector;
import dev.kaptan.agent.eviction.SignalObserver;
import dev.kaptan.agent.eviction.StorageLimitEnforcer;
import dev.kaptan.agent.image.ImageGarbageCollector;
import dev.kaptan.agent.image.PulledImageTracker;
import dev.kaptan.agent.shutdown.NodeShutdownManager;
import dev.kaptan.agent.volume.ImageVolumeStore;
import dev.kaptan.agent.volume.VolumeManager;
import dev.kaptan.agent.worker.NodeEvictionState;
import dev.kaptan.agent.worker.PodEventSink;
import dev.kaptan.agent.worker.PodWorkers;
import dev.kaptan.agent.worker.RuntimePodCache;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.runtime.ContainerRuntime;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import java.nio.file.Path;
import java.time.InstantSource;

/** Wires eviction, image garbage collection and graceful node shutdown. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({EvictionProperties.class, ShutdownProperties.class})
class EvictionConfiguration {

    @Bean
    PulledImageTracker pulledImages(AgentProperties properties) {
        return new PulledImageTracker(properties.dataDir().resolve("pulled-images"));
    }

    @Bean
    PendingEvictions evictions(ObjectProvider<PodWorkers> workers, PodEventSink events) {
        return new PendingEvictions(uid -> workers.getObject().wake(uid), events);
    }

    @Bean
    ImageGcManager imageGcManager(
            ContainerRuntime runtime,
            PulledImageTracker pulled,
            ImageVolumeStore volumes,
            SignalObserver signalObserver,
            EvictionProperties properties,
            InformerNodeSource node,
            EventRecorder events,
            InstantSource clock) {
        return new ImageGcManager(
                new ImageGarbageCollector(
                        runtime, pulled, properties.imageMinimumGcAge(), volumes::inUse, clock),
                signalObserver,
                properties.imageGcHighThresholdPercent(),
                properties.imageGcLowThresholdPercent(),
                (reason, message) -> {
                    var own = node.cached();
                    if (own != null) {
                        events.warning(own, reason, message);
                    }
                });
    }

    @Bean
    SignalObserver signalObserver(ContainerRuntime runtime, AgentProperties properties) {
        return new SignalObserver(Path.of("/proc"), properties.dataDir(), runtime::imageDirectory);
    }

    @Bean
    PodUsageCollector podUsages(
            ContainerRuntime runtime, RuntimePodCache view, VolumeManager volumes) {
        return new PodUsageCollector(
                runtime,
                view::of,
                volumes::emptyDirUsage,
                volumes::emptyDirFiles,
                new ContainerThreadCounter(Path.of("/proc")));
    }

    @Bean
    StorageLimitEnforcer storageLimits(
            PodUsageCollector usages,
            NodePodSource pods,
            PendingEvictions evictions,
            InstantSource clock) {
        return new StorageLimitEnforcer(usages, pods::all, evictions, clock);
    }

    @Bean
    EvictionManager pressureLoop(
            EvictionProperties properties,
            SignalObserver signalObserver,
            PodUsageCollector usages,
            NodePodSource pods,
            PendingEvictions evictions,
            ImageGcManager images,
            InstantSource clock) {
        return new EvictionManager(
                properties.pressure(), signalObserver, usages, pods::all, evictions, images, clock);
    }

    @Bean
    NodeShutdownManager nodeShutdown(
            ShutdownProperties properties,
            NodePodSource pods,
            RuntimePodCache view,
            PendingEvictions evictions,
            InstantSource clock) {
        return new NodeShutdownManager(
                properties.periods(),
                properties.shutdownDetector(),
                pods::all,
                view::of,
                evictions::add,
                clock);
    }

    @Bean
    NodeEvictionState evictionState(PendingEvictions evictions, EvictionManager pressure) {
        return evictions.state(pressure::rejectionMessage);
    }
}
