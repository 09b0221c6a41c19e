package dev.kaptan.agent.assembly;

import dev.kaptan.agent.api.DraApiClient;
import dev.kaptan.agent.api.StorageApiClient;
import dev.kaptan.agent.cdi.CdiDeviceInjector;
import dev.kaptan.agent.cdi.CdiSpecReader;
import dev.kaptan.agent.config.AgentProperties;
import dev.kaptan.agent.config.AgentSettings;
import dev.kaptan.agent.csi.CsiDriversStore;
import dev.kaptan.agent.csi.CsiMounter;
import dev.kaptan.agent.csi.CsiRegistrationHandler;
import dev.kaptan.agent.csi.KubeletDirectory;
import dev.kaptan.agent.csi.KubeletDirectorySelector;
import dev.kaptan.agent.csi.VolumeAttachmentTracker;
import dev.kaptan.agent.device.DraManager;
import dev.kaptan.agent.device.DraPluginManager;
import dev.kaptan.agent.device.ResourceSliceWiper;
import dev.kaptan.agent.deviceplugin.DeviceManager;
import dev.kaptan.agent.node.NodeInfoCollector;
import dev.kaptan.agent.node.NodeStatusReporter;
import dev.kaptan.agent.plugin.PluginSocketClient;
import dev.kaptan.agent.plugin.PluginWatcher;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.volume.ProjectedTokenCache;
import dev.kaptan.agent.worker.PodWorkers;
import dev.kaptan.service.Cleanups;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Wires the clients of the kubelet plugins: CSI drivers, DRA drivers and device plugins. */
final class PluginParts {

    private static final String CHECKPOINTS = "devices";

    final CsiMounter csiVolumes;
    final DraManager devices;
    final DeviceManager devicePlugins;

    private final PluginSocketClient sockets = new PluginSocketClient();
    private final KubeletDirectory kubelet;
    private final CsiRegistrationHandler storageDrivers;
    private final DraPluginManager deviceDrivers;

    PluginParts(
            AgentContext context,
            RuntimeParts base,
            ProjectedTokenCache tokens,
            Cleanups cleanups) {
        cleanups.add(sockets);
        var properties = context.properties();
        var clock = context.clock();
        kubelet = kubeletDirectory(context.settings());

        var drivers = new CsiDriversStore();
        var storage =
                new StorageApiClient(context.client(), properties.nodeName(), context.events());
        var attachments = new VolumeAttachmentTracker(kubelet, storage, clock);
        csiVolumes =
                new CsiMounter(
                        kubelet,
                        drivers,
                        attachments,
                        storage,
                        base.configSource,
                        tokens,
                        new CsiMounter.NodeIdentity(
                                properties.nodeName(), NodeInfoCollector.bootId()),
                        uid -> {
                            var pod = base.pods.pod(uid);
                            return pod != null && !PodAccessors.isDeleted(pod);
                        });
        storageDrivers =
                new CsiRegistrationHandler(
                        sockets,
                        drivers,
                        attachments,
                        storage,
                        () -> {
                            var own = base.node.cached();
                            return own == null ? null : own.getMetadata().getUid();
                        });

        var claims = new DraApiClient(context.client(), properties.nodeName());
        deviceDrivers =
                new DraPluginManager(
                        sockets, new ResourceSliceWiper(claims, clock), DraPluginManager.TIMEOUT);
        var cdi =
                new CdiDeviceInjector(
                        new CdiSpecReader(context.settings().cdi().specifications()),
                        () -> base.runtime.info().features());
        var checkpoints = properties.dataDir().resolve(CHECKPOINTS);
        devicePlugins =
                cleanups.own(
                        new DeviceManager(
                                checkpoints,
                                () -> siblingCheckpoints(properties),
                                kubelet,
                                sockets,
                                cdi,
                                base.pods::all,
                                base.threads,
                                clock));
        devices =
                new DraManager(
                        checkpoints,
                        () -> siblingCheckpoints(properties),
                        deviceDrivers,
                        claims,
                        cdi,
                        NodeInfoCollector.bootId());
    }

    /** The nodes that share an engine have their directories side by side. */
    private static List<Path> siblingCheckpoints(AgentProperties node) {
        if (node.nodesOnEngine() == 1) {
            return List.of();
        }
        var own = node.dataDir().toAbsolutePath();
        try (var all = Files.list(own.resolveSibling(""))) {
            return all.filter(each -> !each.equals(own))
                    .map(each -> each.resolve(CHECKPOINTS))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static KubeletDirectory kubeletDirectory(AgentSettings settings) {
        try {
            return KubeletDirectorySelector.select(
                    settings.agent().dataDir(), settings.csi().kubeletDir());
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "set kaptan.agent.csi.kubelet-dir to a writable directory", e);
        }
    }

    /** Returns the loop that finds and registers drivers. */
    Runnable discovery(RuntimeParts base, PodWorkers workers, NodeStatusReporter reporter) {
        var watcher =
                new PluginWatcher(
                        kubelet.registry(),
                        kubelet::toHostPath,
                        sockets,
                        List.of(storageDrivers, deviceDrivers, devicePlugins.handler()),
                        base.threads,
                        () -> base.pods.uids().forEach(workers::wake));
        var changed = new AtomicBoolean();
        var scans =
                new PeriodicTask(
                        "drivers",
                        Duration.ofSeconds(2),
                        () -> {
                            if (base.pods.synced() && devicePlugins.syncWithSiblings()) {
                                changed.set(true);
                            }
                            // Only here, so that a flapping device cannot flood the API server.
                            if (changed.getAndSet(false)) {
                                reporter.wake();
                                base.pods.uids().forEach(workers::retryConfigErrors);
                            }
                            if (storageDrivers.syncNodeInfo()) {
                                watcher.scan();
                                deviceDrivers.cleanUpSlices();
                            }
                        });
        return () -> {
            devicePlugins.listen(devices::devices, () -> changed.set(true));
            scans.run();
        };
    }
}
