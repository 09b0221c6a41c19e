package dev.kaptan.agent.deviceplugin;

import dev.kaptan.agent.admission.PodAdmitResult;
import dev.kaptan.agent.cdi.CdiDeviceInjector;
import dev.kaptan.agent.csi.KubeletDirectory;
import dev.kaptan.agent.device.ClaimedDevice;
import dev.kaptan.agent.plugin.LazySocketServer;
import dev.kaptan.agent.plugin.PluginHandler;
import dev.kaptan.agent.plugin.PluginSocketClient;
import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.service.Cleanups;

import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.grpc.BindableService;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** What Pod admission, container starts and the Node status need from device plugins. */
public final class DeviceManager implements AutoCloseable {
    private final KubeletDirectory kubelet;
    private final Supplier<List<Pod>> pods;
    private final ExecutorService threads;
    private final DeviceCheckpoint checkpoint;
    private final DevicePluginRegistry registry;
    private final DeviceAllocator allocator;
    private final ContainerEditor editor;
    private final SiblingDevices siblings;
    private final Cleanups servers = new Cleanups();
    private volatile Map<String, Set<String>> usedElsewhere = Map.of();

    /**
     * @param directory the checkpoint directory
     * @param siblings returns that of each other node of this host
     * @param pods all Pods of the node
     */
    public DeviceManager(
            Path directory,
            Supplier<List<Path>> siblings,
            KubeletDirectory kubelet,
            PluginSocketClient sockets,
            CdiDeviceInjector cdi,
            Supplier<List<Pod>> pods,
            ExecutorService threads,
            InstantSource clock) {
        this.kubelet = kubelet;
        this.pods = pods;
        this.threads = threads;
        this.checkpoint = DeviceCheckpoint.in(directory);
        this.siblings = new SiblingDevices(siblings);
        this.registry = new DevicePluginRegistry(checkpoint, sockets, threads, clock);
        this.allocator = new DeviceAllocator(registry, checkpoint, pods, this.siblings);
        this.editor = new ContainerEditor(kubelet, cdi);
    }

    /**
     * Opens the sockets for registrations and for the podresources API. Never fails.
     *
     * @param claims returns a container's DRA devices
     * @param onChange called when the devices of a resource have changed
     */
    public void listen(
            BiFunction<Pod, PodContainer, List<ClaimedDevice>> claims, Runnable onChange) {
        registry.onChange(onChange);
        listen(
                kubelet.devicePlugins(),
                () -> new RegistrationService(kubelet.devicePlugins(), registry));
        listen(
                kubelet.podResources(),
                () -> new PodResourcesService(pods, registry, checkpoint, claims));
    }

    private void listen(Path directory, Supplier<BindableService> service) {
        servers.own(new LazySocketServer(directory.resolve("kubelet.sock"), service))
                .listen(threads);
    }

    /** Returns the handler of the plugins that the plugin watcher finds. */
    public PluginHandler handler() {
        return registry;
    }

    /** Sets the plugins' resources in a new status that still has the Node's previous amounts. */
    public void setCapacity(NodeStatus status) {
        registry.setCapacity(status, usedElsewhere);
    }

    /**
     * Exchanges the devices in use with the host's other nodes. Call it periodically, once all Pods
     * of the node are known.
     *
     * @return whether the Node's status needs an update
     */
    public boolean syncWithSiblings() {
        if (checkpoint.resources().isEmpty() && checkpoint.allocations().findAny().isEmpty()) {
            return false;
        }
        try {
            allocator.release();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var before = usedElsewhere;
        usedElsewhere = siblings.read();
        return !usedElsewhere.equals(before);
    }

    /** Allocates the devices of a new Pod. Idempotent. */
    public PodAdmitResult admit(Pod pod) {
        try {
            for (var container : PodContainer.all(pod)) {
                allocator.allocate(pod, container);
            }
            return new PodAdmitResult.Admitted();
        } catch (IOException e) {
            if (Thread.currentThread().isInterrupted()) {
                return new PodAdmitResult.Deferred(); // the agent is stopping
            }
            return new PodAdmitResult.Rejected(
                    "UnexpectedAdmissionError",
                    "Allocate failed due to %s, which is unexpected".formatted(e.getMessage()));
        }
    }

    /**
     * Calls PreStartContainer, and adds a container's devices to its runtime spec.
     *
     * @throws PodConfigException if a plugin fails, or has not registered since the agent started
     */
    public ContainerSpec addTo(ContainerSpec spec, Pod pod, PodContainer container) {
        try {
            allocator.allocate(pod, container); // in case the checkpoint was lost
            var edited = spec;
            for (var allocation : checkpoint.allocations(pod, container).toList()) {
                registry.plugin(allocation.resource()).preStart(allocation.ids());
                edited = editor.apply(edited, allocation.edits());
            }
            return edited;
        } catch (IOException | IllegalArgumentException e) {
            throw PodConfigException.of(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void close() {
        servers.close();
    }
}
