package dev.kaptan.agent.boot;

import dev.kaptan.agent.api.BoundPods;
import dev.kaptan.agent.image.ImageCollector;
import dev.kaptan.agent.image.PulledImages;
import dev.kaptan.agent.plan.Eviction;
import dev.kaptan.agent.pressure.ContainerThreads;
import dev.kaptan.agent.pressure.Evictions;
import dev.kaptan.agent.pressure.ImageRoom;
import dev.kaptan.agent.pressure.PodUsages;
import dev.kaptan.agent.pressure.PressureLoop;
import dev.kaptan.agent.pressure.Rooms;
import dev.kaptan.agent.pressure.StorageLimits;
import dev.kaptan.agent.shutdown.NodeShutdown;
import dev.kaptan.agent.volume.ImageVolumes;
import dev.kaptan.agent.volume.PodVolumes;
import dev.kaptan.agent.worker.NodeRoom;
import dev.kaptan.agent.worker.PodEvents;
import dev.kaptan.agent.worker.PodWorkers;
import dev.kaptan.agent.worker.RuntimeView;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.runtime.ContainerRuntime;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import java.nio.file.Path;
import java.time.InstantSource;

/** Composes what keeps room on the node. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({RoomProperties.class, ShutdownProperties.class})
class RoomConfiguration {

    @Bean
    PulledImages pulledImages(AgentProperties properties) {
        return new PulledImages(properties.dataDir().resolve("pulled-images"));
    }

    @Bean
    Evictions evictions(ObjectProvider<PodWorkers> workers, PodEvents events) {
        return new Evictions(uid -> workers.getObject().wake(uid), events);
    }

    @Bean
    ImageRoom imageRoom(
            ContainerRuntime runtime,
            PulledImages pulled,
            ImageVolumes volumes,
            Rooms rooms,
            RoomProperties properties,
            WatchedNode node,
            EventRecorder events,
            InstantSource clock) {
        return new ImageRoom(
                new ImageCollector(
                        runtime, pulled, properties.imageMinimumGcAge(), volumes::inUse, clock),
                rooms,
                properties.imageGcHighThresholdPercent(),
                properties.imageGcLowThresholdPercent(),
                (reason, message) -> {
                    var own = node.known();
                    if (own != null) {
                        events.warning(own, reason, message);
                    }
                });
    }

    @Bean
    Rooms rooms(ContainerRuntime runtime, AgentProperties properties) {
        return new Rooms(Path.of("/proc"), properties.dataDir(), runtime::imageDirectory);
    }

    @Bean
    PodUsages podUsages(ContainerRuntime runtime, RuntimeView view, PodVolumes volumes) {
        return new PodUsages(
                runtime,
                view::of,
                volumes::emptyDirUsage,
                volumes::emptyDirFiles,
                new ContainerThreads(Path.of("/proc")));
    }

    @Bean
    StorageLimits storageLimits(
            PodUsages usages, BoundPods pods, Evictions evictions, InstantSource clock) {
        return new StorageLimits(usages, pods::all, evictions, clock);
    }

    @Bean
    PressureLoop pressureLoop(
            RoomProperties properties,
            Rooms rooms,
            PodUsages usages,
            BoundPods pods,
            Evictions evictions,
            ImageRoom images,
            InstantSource clock) {
        return new PressureLoop(
                properties.pressure(), rooms, usages, pods::all, evictions, images, clock);
    }

    @Bean
    NodeShutdown nodeShutdown(
            ShutdownProperties properties,
            BoundPods pods,
            RuntimeView view,
            Evictions evictions,
            InstantSource clock) {
        return new NodeShutdown(
                properties.periods(),
                properties.machine(),
                pods::all,
                view::of,
                evictions::add,
                clock);
    }

    @Bean
    NodeRoom nodeRoom(Evictions evictions, PressureLoop pressure) {
        return new NodeRoom() {
            @Override
            public @Nullable Eviction eviction(String uid) {
                return evictions.of(uid);
            }

            @Override
            public @Nullable String refusal(Pod pod) {
                return pressure.refusal(pod);
            }

            @Override
            public void forget(String uid) {
                evictions.forget(uid);
            }
        };
    }
}
