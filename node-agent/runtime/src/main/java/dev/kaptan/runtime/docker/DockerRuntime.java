package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.CgroupDriver;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerResources;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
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
import dev.kaptan.runtime.adapter.UserNamespaceCheck;
import dev.kaptan.runtime.address.PodCidrs;
import dev.kaptan.runtime.docker.network.DefaultBridgeNetwork;
import dev.kaptan.runtime.docker.network.DockerBridgeProvisioner;
import dev.kaptan.runtime.docker.network.DockerPodNetwork;
import dev.kaptan.runtime.docker.network.NetworkSettings;
import dev.kaptan.runtime.docker.network.SharedBridgeNetwork;
import dev.kaptan.runtime.kernel.CgroupStatsReader;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/** The container runtime of one node on a Docker engine, which other nodes may share. */
public final class DockerRuntime implements ContainerRuntime {

    private final DockerEngineClient engine;
    private final DockerSettings settings;
    private final ScheduledExecutorService watchdog;
    private final RuntimeCallLimiter limiter;
    private final HostFeatureDetector features;
    private final DockerPodNetwork network;
    private final DockerRuntimeInfoReader infoReader;
    private final DockerSandboxClient sandboxes;
    private final DockerContainerClient containers;
    private final DockerImageClient images;
    private final DockerLayerReader layers;
    private final DockerExecClient execs;
    private final DockerAttachClient attachments;
    private final DockerPortForwarder ports;
    private final DockerLogReader logs;
    private final DockerStatsProvider statsProvider;
    private final Set<DockerEventWatcher> subscriptions = ConcurrentHashMap.newKeySet();

    /**
     * Creates the runtime without contacting the engine, which may not be running yet.
     *
     * @param watchdog aborts calls that take too long; shut down by {@link #close()}
     */
    public DockerRuntime(DockerSettings settings, Clock clock, ScheduledExecutorService watchdog) {
        this.settings = settings;
        this.watchdog = watchdog;
        this.engine = DockerEngineClient.at(settings, watchdog);
        this.features = new HostFeatureDetector(new FeatureProbeRunner(engine, settings.node()));
        this.limiter = new RuntimeCallLimiter(settings.concurrentStarts());
        var starts = new DockerContainerStarter(engine);
        this.network = network(engine, settings);
        this.infoReader = new DockerRuntimeInfoReader(engine, features);
        this.sandboxes =
                new DockerSandboxClient(engine, settings.node(), network, features, starts);
        this.images = new DockerImageClient(engine);
        this.containers = new DockerContainerClient(engine, settings, features, images, starts);
        this.layers = new DockerLayerReader(engine);
        this.execs = new DockerExecClient(engine, watchdog);
        this.attachments = new DockerAttachClient(engine);
        this.ports = new DockerPortForwarder(execs);
        this.logs = new DockerLogReader(engine);
        this.statsProvider = new DockerStatsProvider(engine, CgroupStatsReader.ofHost(), clock);
    }

    private static DockerPodNetwork network(DockerEngineClient engine, DockerSettings settings) {
        return switch (settings.network()) {
            case NetworkSettings.DefaultBridge() -> new DefaultBridgeNetwork(engine.commands());
            case NetworkSettings.SharedNetwork shared ->
                    new SharedBridgeNetwork(
                            shared,
                            new DockerBridgeProvisioner(
                                    engine.commands(),
                                    () ->
                                            engine.description()
                                                    .at("/FirewallBackend/Driver")
                                                    .asText()),
                            () -> DockerSandboxClient.takenAddresses(engine, settings.node()));
        };
    }

    /** Creates a runtime with its own watchdog thread, which aborts calls that take too long. */
    public static DockerRuntime of(DockerSettings settings) {
        var watchdog =
                Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name("engine-watchdog").factory());
        return new DockerRuntime(settings, Clock.systemUTC(), watchdog);
    }

    @Override
    public RuntimeInfo info() {
        return infoReader.read();
    }

    @Override
    public CgroupDriver cgroupDriver() {
        return infoReader.cgroupDriver();
    }

    @Override
    public void updatePodCidr(List<String> podCidrs) {
        network.setPodCidr(PodCidrs.ofNode(podCidrs));
    }

    /** Removes the network that nodes share, unless containers use it. */
    public void removeNetwork() {
        network.remove();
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
        UserNamespaceCheck.check(spec, () -> info().handlers());
        try {
            return limiter.create(() -> sandboxes.run(spec));
        } catch (ContainerRuntimeException e) {
            features.onSandboxFailure();
            throw e;
        }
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
        return ports.open(sandboxId, port);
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
        var found = ContainerInspector.find(engine, containerId);
        var file = found == null ? null : found.getLogPath();
        return file == null || file.isEmpty() ? null : Path.of(file);
    }

    @Override
    public @Nullable Long pid(String containerId) {
        var found = ContainerInspector.find(engine, containerId);
        var pid = found == null ? null : found.getState().getPidLong();
        return pid == null || pid == 0 ? null : pid;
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
        DockerEventWatcher events =
                DockerEventWatcher.follow(
                        engine,
                        settings.node(),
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
        subscriptions.forEach(DockerEventWatcher::close);
        features.close();
        watchdog.shutdownNow();
    }
}
