package dev.kaptan.agent.assembly;

import dev.kaptan.agent.eviction.ContainerThreadCounter;
import dev.kaptan.agent.eviction.EvictionManager;
import dev.kaptan.agent.eviction.ImageGcManager;
import dev.kaptan.agent.eviction.MemoryLimitEnforcer;
import dev.kaptan.agent.eviction.PendingEvictions;
import dev.kaptan.agent.eviction.PodUsageCollector;
import dev.kaptan.agent.eviction.ProcessMemoryReader;
import dev.kaptan.agent.eviction.SignalObserver;
import dev.kaptan.agent.eviction.StorageLimitEnforcer;
import dev.kaptan.agent.image.ImageGarbageCollector;
import dev.kaptan.agent.shutdown.NodeShutdownManager;
import dev.kaptan.agent.worker.RuntimePodCache;

import java.nio.file.Path;
import java.util.function.Consumer;

/** Wires eviction, image garbage collection and graceful node shutdown. */
final class EvictionParts {

    final PendingEvictions pending;
    final StorageLimitEnforcer storageLimits;
    final MemoryLimitEnforcer memoryLimits;
    final EvictionManager pressure;
    final NodeShutdownManager shutdown;

    /**
     * @param wake makes the worker of a Pod sync, by UID
     */
    EvictionParts(
            AgentContext context,
            RuntimeParts base,
            PodHostParts host,
            CgroupParts cgroups,
            RuntimePodCache view,
            Consumer<String> wake) {
        var properties = context.settings().eviction();
        var clock = context.clock();
        var proc = Path.of("/proc");
        pending = new PendingEvictions(wake, base.events);
        var signals =
                new SignalObserver(
                        proc,
                        context.properties().dataDir(),
                        base.runtime::imageDirectory,
                        cgroups::availableMemory);
        var images =
                new ImageGcManager(
                        new ImageGarbageCollector(
                                base.runtime,
                                host.imageOwnership,
                                properties.imageMinimumGcAge(),
                                host.imageVolumes::inUse,
                                clock),
                        signals,
                        properties.imageGcHighThresholdPercent(),
                        properties.imageGcLowThresholdPercent(),
                        (reason, message) -> {
                            var own = base.node.cached();
                            if (own != null) {
                                context.events().warning(own, reason, message);
                            }
                        });
        var usages =
                new PodUsageCollector(
                        base.runtime,
                        view::of,
                        host.volumes::emptyDirUsage,
                        host.volumes::emptyDirFiles,
                        new ContainerThreadCounter(proc));
        storageLimits = new StorageLimitEnforcer(usages, base.pods::all, pending, clock);
        memoryLimits =
                new MemoryLimitEnforcer(
                        base.runtime,
                        view::of,
                        base.pods::all,
                        pending,
                        new ProcessMemoryReader(proc));
        pressure =
                new EvictionManager(
                        properties.pressure(),
                        signals,
                        usages,
                        base.pods::all,
                        pending,
                        images,
                        clock);
        var graceful = context.settings().shutdown();
        shutdown =
                new NodeShutdownManager(
                        graceful.periods(),
                        graceful.shutdownDetector(),
                        base.pods::all,
                        view::of,
                        pending::add,
                        clock);
    }
}
