package dev.kaptan.runtime.cri;

import dev.kaptan.linux.NodeNamespace;
import dev.kaptan.runtime.CgroupDriver;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerResources;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.ContainerUsage;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.ExtendedContainerStats;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.LayerReader;
import dev.kaptan.runtime.LogOptions;
import dev.kaptan.runtime.LogSink;
import dev.kaptan.runtime.PortConnection;
import dev.kaptan.runtime.RegistryCredentials;
import dev.kaptan.runtime.RuntimeEventSubscription;
import dev.kaptan.runtime.RuntimeInfo;
import dev.kaptan.runtime.Sandbox;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.StreamOptions;
import dev.kaptan.runtime.StreamSession;
import dev.kaptan.runtime.adapter.RuntimeCallLimiter;
import dev.kaptan.runtime.address.PodCidrs;
import dev.kaptan.runtime.cgroup.HostCapabilities;
import dev.kaptan.runtime.cri.network.CniBridgeNetwork;
import dev.kaptan.runtime.cri.network.CniNetwork;
import dev.kaptan.runtime.cri.network.CniSettings;
import dev.kaptan.runtime.cri.network.EngineManagedNetwork;
import dev.kaptan.runtime.cri.stream.StreamingServerClient;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The container runtime of one node on a CRI v1 engine, which other nodes may share. */
public final class CriRuntime implements ContainerRuntime {

    private final CriClient criClient;
    private final Supplier<HostCapabilities> host;
    private final CniNetwork network;
    private final CriRuntimeInfoReader infoReader;
    private final CriSandboxClient sandboxes;
    private final CriContainerClient containers;
    private final CriImageClient images;
    private final ContainerdLayerReader layers;
    private final CriExecClient execs;
    private final CriAttachClient attachments;
    private final CriPortForwarder ports;
    private final CriLogService logs;
    private final CriStatsProvider statsProvider;
    private final ScheduledExecutorService watchdog;
    private final RuntimeCallLimiter limiter;
    private final Set<CriEventWatcher> subscriptions = ConcurrentHashMap.newKeySet();

    private CriRuntime(CriSettings settings) {
        this.criClient = new CriClient(settings.socket(), settings.callTimeout());
        this.host = settings::host;
        this.network = network(criClient, settings);
        this.infoReader =
                new CriRuntimeInfoReader(
                        criClient,
                        new CriRuntimeHandlers(criClient, settings.runtimeHandler()),
                        host);
        this.limiter = new RuntimeCallLimiter(settings.concurrentStarts());
        this.sandboxes = new CriSandboxClient(criClient, settings, network);
        this.containers = new CriContainerClient(criClient, settings, sandboxes);
        this.images = new CriImageClient(criClient);
        this.layers = new ContainerdLayerReader(criClient);
        this.watchdog =
                Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name("engine-watchdog").factory());
        var streams = new StreamingServerClient(settings.callTimeout(), watchdog);
        this.execs = new CriExecClient(criClient, streams);
        this.attachments = new CriAttachClient(criClient, streams);
        this.ports = new CriPortForwarder(criClient, streams);
        this.logs = new CriLogService(criClient, settings, containers, InstantSource.system());
        this.statsProvider = new CriStatsProvider(criClient, containers, host);
    }

    /** Creates the runtime without contacting the engine, which may not be running yet. */
    public static CriRuntime connect(CriSettings settings) {
        return new CriRuntime(settings);
    }

    private static CniNetwork network(CriClient criClient, CriSettings settings) {
        return switch (settings.network()) {
            case CniSettings.Bridge bridge -> new CniBridgeNetwork(settings.node(), bridge);
            case CniSettings.EngineManaged() ->
                    new EngineManagedNetwork(new CriPodCidrUpdater(criClient)::updatePodCidr);
        };
    }

    @Override
    public RuntimeInfo info() {
        return infoReader.read();
    }

    @Override
    public CgroupDriver cgroupDriver() {
        return host.get().hasCgroups() ? sandboxes.cgroupDriver() : CgroupDriver.NONE;
    }

    @Override
    public void updatePodCidr(List<String> podCidrs) {
        network.setPodCidr(PodCidrs.ofNode(podCidrs));
    }

    @Override
    public List<Sandbox> sandboxes() {
        return sandboxes.list();
    }

    @Override
    public List<Container> containers() {
        return containers.list();
    }

    @Override
    public String runSandbox(SandboxSpec spec) {
        return limiter.create(() -> sandboxes.run(spec));
    }

    @Override
    public void stopSandbox(String sandboxId) {
        limiter.tearDown(() -> sandboxes.stop(sandboxId));
    }

    @Override
    public void removeSandbox(String sandboxId) {
        limiter.tearDown(() -> sandboxes.remove(sandboxId));
    }

    @Override
    public String createContainer(String sandboxId, ContainerSpec spec) {
        return limiter.create(() -> containers.create(sandboxId, spec));
    }

    @Override
    public void startContainer(String containerId) {
        limiter.start(() -> containers.start(containerId));
    }

    @Override
    public void stopContainer(String containerId, Duration grace) {
        limiter.stop(() -> containers.stop(containerId, grace));
    }

    @Override
    public void updateResources(String containerId, ContainerResources resources) {
        containers.update(containerId, resources);
    }

    @Override
    public void removeContainer(String containerId) {
        limiter.tearDown(() -> containers.remove(containerId));
    }

    @Override
    public @Nullable Container container(String containerId) {
        return containers.find(containerId);
    }

    @Override
    public List<Image> images() {
        return images.list();
    }

    @Override
    public @Nullable Image image(String reference) {
        return images.find(reference);
    }

    @Override
    public Image pullImage(String reference, @Nullable RegistryCredentials credentials) {
        return images.pull(reference, credentials);
    }

    @Override
    public void readLayers(String imageId, Path work, LayerReader reader) throws IOException {
        layers.read(imageId, work, reader);
    }

    @Override
    public void removeImage(String imageId) {
        images.remove(imageId);
    }

    @Override
    public Set<String> imagesInUse() {
        return images.inUse();
    }

    @Override
    public @Nullable Path imageDirectory() {
        return images.directory();
    }

    @Override
    public ExecResult exec(String containerId, List<String> command, Duration timeout) {
        return execs.run(containerId, command, timeout);
    }

    @Override
    public StreamSession openExec(String containerId, List<String> command, StreamOptions options) {
        return execs.open(containerId, command, options);
    }

    @Override
    public StreamSession openAttach(String containerId, StreamOptions options) {
        return attachments.open(containerId, options);
    }

    @Override
    public PortConnection openPort(String sandboxId, int port) {
        // For such a Pod, containerd would connect in its own network namespace.
        return NodeNamespace.isEntered()
                        && CriSandboxConfigFactory.usesHostNetwork(
                                CriSandboxConfigFactory.configOf(sandboxes.status(sandboxId)))
                ? LoopbackPortConnection.open(port)
                : ports.open(sandboxId, port);
    }

    @Override
    public void readLogs(String containerId, LogOptions options, LogSink sink)
            throws InterruptedException {
        logs.read(containerId, options, sink);
    }

    @Override
    public @Nullable ContainerUsage usage(String containerId) {
        return statsProvider.of(containerId);
    }

    @Override
    public @Nullable Path logFile(String containerId) {
        return logs.file(containerId);
    }

    @Override
    public @Nullable Long pid(String containerId) {
        return IgnoreNotFound.orNull(() -> containers.pid(containerId));
    }

    @Override
    public @Nullable ExtendedContainerStats details(String containerId) {
        return statsProvider.details(containerId);
    }

    @Override
    public @Nullable Long diskUsage(String containerId) {
        return statsProvider.diskUsage(containerId);
    }

    @Override
    public @Nullable Long diskFiles(String containerId) {
        return statsProvider.files(containerId);
    }

    @Override
    public RuntimeEventSubscription onChange(Consumer<String> listener) {
        CriEventWatcher events =
                CriEventWatcher.follow(
                        criClient,
                        new ExitStatusPoller(containers, sandboxes),
                        id -> {
                            sandboxes.invalidate(id);
                            containers.invalidate(id);
                            listener.accept(id);
                        });
        subscriptions.add(events);
        return () -> {
            subscriptions.remove(events);
            events.close();
        };
    }

    /** Closes all subscriptions; containers keep running. */
    @Override
    public void close() {
        subscriptions.forEach(CriEventWatcher::close);
        logs.close();
        watchdog.shutdownNow();
        criClient.close();
    }
}
