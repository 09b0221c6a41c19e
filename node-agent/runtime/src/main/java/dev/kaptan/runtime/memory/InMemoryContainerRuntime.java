package dev.kaptan.runtime.memory;

import dev.kaptan.runtime.CgroupCounters;
import dev.kaptan.runtime.CgroupDriver;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerResources;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.ContainerState.ExitCause;
import dev.kaptan.runtime.ContainerUsage;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.ExtendedContainerStats;
import dev.kaptan.runtime.ExtendedContainerStats.CpuThrottling;
import dev.kaptan.runtime.ExtendedContainerStats.DiskIoStats;
import dev.kaptan.runtime.ExtendedContainerStats.InterfaceStats;
import dev.kaptan.runtime.ExtendedContainerStats.TrafficCounters;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.LayerReader;
import dev.kaptan.runtime.LogOptions;
import dev.kaptan.runtime.LogSink;
import dev.kaptan.runtime.PortConnection;
import dev.kaptan.runtime.RegistryCredentials;
import dev.kaptan.runtime.RuntimeEventSubscription;
import dev.kaptan.runtime.RuntimeFeature;
import dev.kaptan.runtime.RuntimeHandler;
import dev.kaptan.runtime.RuntimeInfo;
import dev.kaptan.runtime.Sandbox;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.StreamOptions;
import dev.kaptan.runtime.StreamSession;
import dev.kaptan.runtime.adapter.UserNamespaceCheck;
import dev.kaptan.runtime.address.PodCidrs;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Simulates containers. Time follows the given clock; after moving it, call {@link #settle()} to
 * report exited containers to listeners.
 */
public final class InMemoryContainerRuntime implements ContainerRuntime {

    /** The default runtime information: a host with 4 CPUs and 8 GiB of memory. */
    private static final RuntimeInfo SMALL = runtimeInfo("memory", 4, 8L << 30);

    private final Clock clock;
    private final ContainerScript script;
    private final AtomicLong lastId = new AtomicLong();
    private final InMemorySandboxStore sandboxes = new InMemorySandboxStore();
    private final InMemoryContainerStore containers;
    private final InMemoryImageStore images = new InMemoryImageStore();
    private final Map<String, byte[]> layers = new ConcurrentHashMap<>();
    private final InMemoryChangeNotifier changes = new InMemoryChangeNotifier();
    private final RuntimeInfo info;
    private volatile boolean available = true;

    public InMemoryContainerRuntime(Clock clock, ContainerScript script) {
        this(clock, script, SMALL);
    }

    /** Creates a runtime that reports the given information; see {@link #runtimeInfo}. */
    public InMemoryContainerRuntime(Clock clock, ContainerScript script, RuntimeInfo info) {
        this.info = info;
        this.clock = clock;
        this.script = script;
        this.containers = new InMemoryContainerStore(clock, script);
    }

    /** Adds an image that is already present. */
    public InMemoryContainerRuntime withImage(String reference) {
        images.add(reference);
        return this;
    }

    /** Adds an image with one layer, given as a tar archive. */
    public InMemoryContainerRuntime withImage(String reference, byte[] layer) {
        layers.put(reference, layer);
        return withImage(reference);
    }

    /** Makes pulls of an image fail with the given message; all other images can be pulled. */
    public InMemoryContainerRuntime withFailingPull(String reference, String message) {
        images.failPull(reference, message);
        return this;
    }

    /** Simulates an engine outage or recovery. */
    public void setAvailable(boolean available) {
        this.available = available;
        changes.publish("");
    }

    /** Makes the container exit by itself. */
    public void end(String containerId, int exitCode, ExitCause cause) {
        notifyIf(
                containers.change(containerId, c -> c.ended(clock.instant(), exitCode, cause)),
                containerId);
    }

    /** Appends lines to the log of a running container. */
    public void print(String containerId, List<String> lines) {
        notifyIf(
                containers.change(containerId, c -> c.printed(clock.instant(), lines)),
                containerId);
    }

    /** Reports containers that have reached the end of their lifetime. */
    public void settle() {
        containers.settle().forEach(changes::publish);
    }

    @Override
    public RuntimeInfo info() {
        checkAvailable();
        return info;
    }

    /** Returns the runtime information of a simulated engine, without CDI and persistence. */
    public static RuntimeInfo runtimeInfo(String name, int cpus, long memoryBytes) {
        return new RuntimeInfo(
                name,
                "1",
                "1.41.0",
                "none",
                "none",
                "linux",
                "amd64",
                cpus,
                memoryBytes,
                EnumSet.complementOf(
                        EnumSet.of(RuntimeFeature.CDI, RuntimeFeature.PERSISTENT_CONTAINERS)),
                List.of(new RuntimeHandler("", true, false)));
    }

    @Override
    public CgroupDriver cgroupDriver() {
        return CgroupDriver.NONE;
    }

    @Override
    public void updatePodCidr(List<String> podCidrs) {
        sandboxes.setPodCidrs(PodCidrs.ofNode(podCidrs));
    }

    @Override
    public List<Sandbox> sandboxes() {
        checkAvailable();
        return sandboxes.list();
    }

    @Override
    public List<Container> containers() {
        checkAvailable();
        return containers.list();
    }

    @Override
    public String runSandbox(SandboxSpec spec) {
        UserNamespaceCheck.check(spec, () -> info().handlers());
        checkAvailable();
        String id = nextId();
        sandboxes.run(id, spec, clock.instant());
        changes.publish(id);
        return id;
    }

    @Override
    public void stopSandbox(String sandboxId) {
        checkAvailable();
        notifyIf(sandboxes.stop(sandboxId), sandboxId);
    }

    @Override
    public void removeSandbox(String sandboxId) {
        checkAvailable();
        notifyIf(sandboxes.remove(sandboxId), sandboxId);
    }

    @Override
    public String createContainer(String sandboxId, ContainerSpec spec) {
        checkAvailable();
        if (sandboxes.find(sandboxId) == null) {
            throw ContainerRuntimeException.notFound(sandboxId);
        }
        if (images.find(spec.imageId()) == null) {
            throw ContainerRuntimeException.of(
                    Kind.IMAGE_NOT_FOUND, "No such image: " + spec.imageReference());
        }
        String id = nextId();
        containers.create(id, sandboxId, spec);
        changes.publish(id);
        return id;
    }

    @Override
    public void startContainer(String containerId) {
        checkAvailable();
        InMemoryContainer container = containers.get(containerId);
        notifyIf(containers.change(containerId, c -> c.started(clock.instant())), containerId);
        String failure = container.behaviour().startFailure();
        if (failure != null) {
            throw ContainerRuntimeException.of(Kind.START, failure);
        }
    }

    @Override
    public void stopContainer(String containerId, Duration grace) {
        checkAvailable();
        notifyIf(containers.change(containerId, c -> c.stopped(clock.instant())), containerId);
    }

    @Override
    public void updateResources(String containerId, ContainerResources resources) {
        running(containerId);
        containers.change(containerId, c -> c.resized(resources));
    }

    /** Returns the container's current resources. */
    public ContainerResources resources(String containerId) {
        return containers.get(containerId).spec().resources();
    }

    @Override
    public void removeContainer(String containerId) {
        checkAvailable();
        notifyIf(containers.remove(containerId), containerId);
    }

    @Override
    public @Nullable Container container(String containerId) {
        checkAvailable();
        InMemoryContainer container = containers.find(containerId);
        return container == null ? null : container.view();
    }

    @Override
    public List<Image> images() {
        checkAvailable();
        return images.list();
    }

    @Override
    public @Nullable Image image(String reference) {
        checkAvailable();
        return images.find(reference);
    }

    @Override
    public Image pullImage(String reference, @Nullable RegistryCredentials credentials) {
        checkAvailable();
        return images.pull(reference);
    }

    /** Reads the single layer of a simulated image, if it has one. */
    @Override
    public void readLayers(String imageId, Path work, LayerReader reader) throws IOException {
        checkAvailable();
        Image image = images.find(imageId);
        if (image == null) {
            throw ContainerRuntimeException.of(Kind.IMAGE_NOT_FOUND, "No such image: " + imageId);
        }
        byte[] layer = layers.get(image.tags().getFirst());
        if (layer != null) {
            reader.read(new ByteArrayInputStream(layer));
        }
    }

    @Override
    public void removeImage(String imageId) {
        checkAvailable();
        images.remove(imageId);
    }

    @Override
    public Set<String> imagesInUse() {
        checkAvailable();
        return containers.list().stream().map(Container::imageId).collect(Collectors.toSet());
    }

    @Override
    public @Nullable Path imageDirectory() {
        return null;
    }

    @Override
    public ExecResult exec(String containerId, List<String> command, Duration timeout) {
        return script.exec(running(containerId), command, new byte[0]);
    }

    @Override
    public StreamSession openExec(String containerId, List<String> command, StreamOptions options) {
        Container container = running(containerId);
        rejectIfConfigured(Kind.EXEC);
        return InMemoryStreamSession.start(
                options, stdin -> script.exec(container, command, stdin));
    }

    /** Always fails, because attach is not simulated. */
    @Override
    public StreamSession openAttach(String containerId, StreamOptions options) {
        running(containerId);
        rejectIfConfigured(Kind.EXEC);
        throw ContainerRuntimeException.of(
                Kind.EXEC, "the in-memory runtime cannot attach to containers");
    }

    /** Always fails, because port forwarding is not simulated. */
    @Override
    public PortConnection openPort(String sandboxId, int port) {
        rejectIfConfigured(Kind.NETWORK);
        throw ContainerRuntimeException.of(Kind.NETWORK, "the in-memory runtime has no network");
    }

    private void rejectIfConfigured(Kind kind) {
        var message = script.streamRejectionMessage();
        if (message != null) {
            throw ContainerRuntimeException.of(kind, message);
        }
    }

    @Override
    public void readLogs(String containerId, LogOptions options, LogSink sink)
            throws InterruptedException {
        checkAvailable();
        var container = containers.get(containerId);
        var writer = new InMemoryLogWriter(options, sink, container.log().size());
        try {
            while (container != null
                    && writer.write(container.log())
                    && options.follow()
                    && container.isRunning()) {
                var seen = container;
                changes.await(() -> !seen.equals(containers.find(containerId)));
                container = containers.find(containerId);
            }
        } catch (IOException disconnected) {
            return;
        }
    }

    /** Reports a constant usage of 10 millicores and 1 MiB of memory. */
    @Override
    public @Nullable ContainerUsage usage(String containerId) {
        checkAvailable();
        InMemoryContainer container = containers.find(containerId);
        if (container == null || !container.isRunning()) {
            return null;
        }
        long nanos = Duration.between(container.createdAt(), clock.instant()).toNanos() / 100;
        return new ContainerUsage(clock.instant(), nanos, 1 << 20, 1 << 19);
    }

    /** Simulated containers do no I/O and are never throttled. */
    @Override
    public @Nullable Path logFile(String containerId) {
        return null;
    }

    @Override
    public @Nullable Long pid(String containerId) {
        return null;
    }

    @Override
    public @Nullable ExtendedContainerStats details(String containerId) {
        checkAvailable();
        InMemoryContainer container = containers.find(containerId);
        if (container == null || !container.isRunning()) {
            return null;
        }
        boolean limited = container.spec().resources().cpuQuotaMicros() > 0;
        return new ExtendedContainerStats(
                0,
                0,
                limited ? new CpuThrottling(0, 0, 0) : null,
                List.of(new DiskIoStats("/dev/simulated", 0, 0, 0, 0)),
                List.of(new InterfaceStats("eth0", TrafficCounters.NONE, TrafficCounters.NONE)),
                CgroupCounters.NONE);
    }

    /** Simulated containers write nothing. */
    @Override
    public @Nullable Long diskUsage(String containerId) {
        checkAvailable();
        return containers.find(containerId) == null ? null : 0L;
    }

    @Override
    public @Nullable Long diskFiles(String containerId) {
        return diskUsage(containerId);
    }

    @Override
    public RuntimeEventSubscription onChange(Consumer<String> listener) {
        return changes.subscribe(listener);
    }

    @Override
    public void close() {}

    private Container running(String containerId) {
        checkAvailable();
        InMemoryContainer container = containers.get(containerId);
        if (!container.isRunning()) {
            throw ContainerRuntimeException.of(
                    Kind.EXEC, "Container " + containerId + " is not running");
        }
        return container.view();
    }

    private void notifyIf(boolean changed, String id) {
        if (changed) {
            changes.publish(id);
        }
    }

    private String nextId() {
        return "%064x".formatted(lastId.incrementAndGet());
    }

    private void checkAvailable() {
        if (!available) {
            throw ContainerRuntimeException.of(
                    Kind.ENGINE_UNAVAILABLE, "the in-memory runtime was made unavailable");
        }
    }
}
