package dev.kaptan.agent.assembly;

import dev.kaptan.agent.cgroup.CgroupLayout;
import dev.kaptan.agent.cgroup.NodeCgroupSettings;
import dev.kaptan.agent.cgroup.NodeCgroups;
import dev.kaptan.agent.cgroup.PodCgroupManager;
import dev.kaptan.agent.cgroup.PodCgroups;
import dev.kaptan.agent.config.AgentProperties;
import dev.kaptan.agent.container.CgroupResourceCalculator;
import dev.kaptan.agent.eviction.SignalObserver;
import dev.kaptan.agent.host.HostCgroups;
import dev.kaptan.agent.node.HostMemory;
import dev.kaptan.agent.node.NodeReservation;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.worker.RuntimePodCache;
import dev.kaptan.runtime.cgroup.CgroupLimits;
import dev.kaptan.runtime.kernel.CgroupStatsReader;
import dev.kaptan.runtime.kernel.OomScores;
import dev.kaptan.service.Cleanups;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Wires the cgroups of Pods, and what the node reserves for itself. */
final class CgroupParts {
    private static final Logger LOG = LoggerFactory.getLogger(CgroupParts.class);
    private static final Path PROC = Path.of("/proc");

    final NodeReservation reservation;
    private final AgentContext context;
    private final RuntimeParts base;
    private final @Nullable PodCgroupManager manager;

    CgroupParts(AgentContext context, RuntimeParts base, Cleanups cleanups) throws IOException {
        this.context = context;
        this.base = base;
        var properties = context.properties();
        var reserved = properties.reservedMemory();
        reservation =
                properties.simulated()
                        ? NodeReservation.NONE
                        : new NodeReservation(
                                reserved == null ? null : reserved.toBytes(),
                                context.settings().eviction().pressure()::hardMemoryThreshold);
        manager = properties.simulated() || !Files.isDirectory(PROC) ? null : manager(cleanups);
        if (manager != null
                && context.runtime() == null
                && !OomScores.protect(ProcessHandle.current().pid())) {
            LOG.info(
                    "Kaptan is not protected from the out-of-memory killer: that needs"
                            + " CAP_SYS_RESOURCE");
        }
    }

    private PodCgroupManager manager(Cleanups cleanups) throws IOException {
        var properties = context.properties();
        if (reservation.podMemoryLimit(HostMemory.bytes(), 1) == 0) {
            throw new IllegalArgumentException(
                    "set kaptan.agent.reserved-memory to less than the host's memory");
        }
        var layout = layout(properties);
        var host = new HostCgroups(base.runtime, layout.root());
        cleanups.add(host);
        // In a container beside those of Docker, the agent sees only its own cgroups.
        boolean confined =
                context.settings().serviceProxy().inContainer() && properties.engineDir() == null;
        var node =
                new NodeCgroups(
                        new NodeCgroupSettings(layout, this::allPods, properties.podPidsLimit()),
                        base.runtime::cgroupDriver,
                        driver -> confined ? null : host.tree(driver),
                        this::warn);
        return new PodCgroupManager(node, CgroupStatsReader.ofHost(), base.threads);
    }

    private static CgroupLayout layout(AgentProperties properties) {
        var engine = properties.engineDir();
        return engine == null
                ? CgroupLayout.ofDataDir(properties.dataDir())
                : CgroupLayout.inEngine(engine, properties.nodeName());
    }

    /** Keeps a tenth of the host's process IDs from the Pods. */
    private CgroupLimits allPods() {
        int nodes = context.properties().nodesOnEngine();
        try {
            return new CgroupLimits(
                    CgroupResourceCalculator.shares(
                            Runtime.getRuntime().availableProcessors() * 1000L / nodes),
                    0,
                    reservation.podMemoryLimit(HostMemory.bytes(), nodes),
                    SignalObserver.maxProcesses(PROC) * 9 / 10 / nodes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void warn(String message) {
        LOG.warn(message);
        var node = base.node.cached();
        if (node != null) {
            context.events().warning(node, "FailedNodeAllocatableEnforcement", message);
        }
    }

    PodCgroups pods() {
        return manager == null ? PodCgroups.NONE : manager;
    }

    /** See {@link PodCgroupManager#availableMemory}. */
    @Nullable Long availableMemory() {
        return manager == null ? null : manager.availableMemory();
    }

    /** See {@link PodCgroupManager#reconcile}. */
    void reconcile(RuntimePodCache view) {
        if (manager != null) {
            manager.reconcile(uid -> {
                var pod = base.pods.pod(uid);
                return (pod != null && !PodAccessors.isTerminal(pod))
                        || view.of(uid).runsAnything();
            });
        }
    }
}
