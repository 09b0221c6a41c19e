package dev.kaptan.runtime.cri;

import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerResources;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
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
import dev.kaptan.runtime.RuntimeInfo;
import dev.kaptan.runtime.Sandbox;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.StreamOptions;
import dev.kaptan.runtime.StreamSession;
import dev.kaptan.runtime.Subscription;
import dev.kaptan.runtime.address.Cidr;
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

/** The runtime of one node on an engine that speaks CRI v1, which other nodes may use too. */
public final class CriRuntime implements ContainerRuntime {

    private final CriClient engine;
    private final CniNetwork network;
    private final CriRuntimeInfoReader host;
    private final CriSandboxes sandboxes;
    private final CriContainers containers;
    private final CriImages images;
    private final ContainerdLayerReader layers;
    private final CriExecClient execs;
    private final CriAttachClient attachments;
    private final CriPortForwarder ports;
    private final CriLogs logs;
    private final CriStatsProvider usage;
    private final ScheduledExecutorService watchdog;
    private final Set<CriEventWatcher> subscriptions = ConcurrentHashMap.newKeySet();

    private CriRuntime(CriSettings settings) {
        this.engine = new CriClient(settings.socket(), settings.callTimeout());
        this.network = network(engine, settings);
        this.host = new CriRuntimeInfoReader(engine, new CriRuntimeHandlers(engine, settings.runtimeHandler()));
        var starts = new StartLimiter(settings.concurrentStarts());
        this.sandboxes = new CriSandboxes(engine, settings, network, starts);
        this.containers = new CriContainers(engine, settings, sandboxes, starts);
        this.images = new CriImages(engine);
        this.layers = new ContainerdLayerReader(engine);
        this.watchdog =
                Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name("engine-watchdog").factory());
        var streams = new StreamingServerClient(settings.callTimeout(), watchdog);
        this.execs = new CriExecClient(engine, streams);
        this.attachments = new CriAttachClient(engine, containers, streams);
        this.ports = new CriPortForwarder(engine, streams);
        this.logs = new CriLogs(engine, settings, containers, InstantSource.system());
        this.usage = new CriStatsProvider(engine, containers);
    }

    /** Does not call the engine: it may come later. */
    public static CriRuntime connect(CriSettings settings) {
        return new CriRuntime(settings);
    }

    private static CniNetwork network(CriClient engine, CriSettings settings) {
        return switch (settings.network()) {
            case CniSettings.Bridge bridge -> new CniBridgeNetwork(settings.node(), bridge);
            case CniSettings.EngineManaged() -> new EngineManagedNetwork(new RuntimeConfigUpdater(engine)::tell);
        };
    }

    @Override
    public RuntimeInfo info() {
        return host.read();
    }

    @Override
    public void updatePodCidr(String podCidr) {
        Cidr range;
        try {
            range = Cidr.parse(podCidr);
        } catch (IllegalArgumentException e) {
            throw ContainerRuntimeException.of(Kind.NETWORK, String.valueOf(e.getMessage()), e);
        }
        network.useRange(range);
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
        return sandboxes.run(spec);
    }

    @Override
    public void stopSandbox(String sandboxId) {
        sandboxes.stop(sandboxId);
    }

    @Override
    public void removeSandbox(String sandboxId) {
        sandboxes.remove(sandboxId);
    }

    @Override
    public String createContainer(String sandboxId, ContainerSpec spec) {
        return containers.create(sandboxId, spec);
    }

    @Override
    public void startContainer(String containerId) {
        containers.start(containerId);
    }

    @Override
    public void stopContainer(String containerId, Duration grace) {
        containers.stop(containerId, grace);
    }

    @Override
    public void updateResources(String containerId, ContainerResources resources) {
        containers.update(containerId, resources);
    }

    @Override
    public void removeContainer(String containerId) {
        containers.remove(containerId);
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
        return ports.open(sandboxId, port);
    }

    @Override
    public void readLogs(String containerId, LogOptions options, LogSink sink)
            throws InterruptedException {
        logs.read(containerId, options, sink);
    }

    @Override
    public @Nullable ContainerUsage usage(String containerId) {
        return usage.of(containerId);
    }

    @Override
    public @Nullable ExtendedContainerStats details(String containerId) {
        return usage.details(containerId);
    }

    @Override
    public @Nullable Long diskUsage(String containerId) {
        return usage.ofDisk(containerId);
    }

    @Override
    public @Nullable Long diskFiles(String containerId) {
        return usage.files(containerId);
    }

    @Override
    public Subscription onChange(Consumer<String> listener) {
        CriEventWatcher events =
                CriEventWatcher.follow(
                        engine,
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

    /** Ends subscriptions; containers go on. */
    @Override
    public void close() {
        subscriptions.forEach(CriEventWatcher::close);
        logs.close();
        watchdog.shutdownNow();
        engine.close();
    }
}
