package dev.kaptan.agent.worker;

import dev.kaptan.agent.cgroup.PodCgroups;
import dev.kaptan.agent.container.SandboxSpecFactory;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.PodAction;
import dev.kaptan.agent.plan.PodActionPlanner;
import dev.kaptan.agent.plan.PodSnapshot;
import dev.kaptan.agent.reference.PodAddresses;
import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.volume.VolumeException;
import dev.kaptan.linux.Rootless;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.Sandbox;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Executes the actions of a Pod's plan, one at a time. */
public final class PodActionExecutor {
    private static final String NOT_ENFORCED = "NetworkPolicyNotEnforced";

    private final ContainerRuntime runtime;
    private final RuntimePodCache view;
    private final PodHost host;
    private final ContainerStarter starter;
    private final ContainerKiller killer;
    private final PodResizer resizes;
    private final PodCgroups cgroups;
    private final PodDeviceActions devices;
    private final PodEventSink events;
    private final Supplier<PodNetworkRules> network;
    private final List<String> hostIps;
    private final SandboxSpecFactory sandboxes;
    private final InstantSource clock;

    public PodActionExecutor(
            ContainerRuntime runtime,
            RuntimePodCache view,
            PodHost host,
            ContainerStarter starter,
            ContainerKiller killer,
            PodResizer resizes,
            PodCgroups cgroups,
            PodEventSink events,
            Supplier<PodNetworkRules> network,
            List<String> hostIps,
            SandboxSpecFactory sandboxes,
            InstantSource clock) {
        this.sandboxes = sandboxes;
        this.runtime = runtime;
        this.view = view;
        this.host = host;
        this.starter = starter;
        this.killer = killer;
        this.resizes = resizes;
        this.cgroups = cgroups;
        this.devices = new PodDeviceActions(host, events);
        this.events = events;
        this.network = network;
        this.hostIps = hostIps;
        this.clock = clock;
    }

    /**
     * Executes one action. If it throws {@link ContainerRuntimeException}, {@link VolumeException}
     * or {@link PodConfigException}, the caller must skip the rest of the plan.
     */
    void execute(PodSnapshot snapshot, PodAction podAction, PodWorkerState workerState) {
        var pod = snapshot.pod();
        switch (podAction) {
            case PodAction.PrepareVolumes() -> prepare(pod, workerState);
            case PodAction.CreateSandbox(int attempt) -> createSandbox(pod, attempt);
            case PodAction.AnnounceSandboxChange() ->
                    events.normal(
                            pod,
                            null,
                            "SandboxChanged",
                            "Pod sandbox changed, it will be killed and re-created.");
            case PodAction.KillContainers kill -> killer.kill(pod, kill, address(pod));
            case PodAction.StartContainer start -> start(snapshot, start, workerState);
            case PodAction.ResizeContainer(var container) ->
                    resizes.resize(pod, container, workerState);
            case PodAction.StopSandbox(String id) -> runtime.stopSandbox(id);
            case PodAction.RemoveContainer(String id) -> runtime.removeContainer(id);
            case PodAction.RemoveSandbox(String id) -> runtime.removeSandbox(id);
            case PodAction.RemoveVolumes() -> remove(PodAccessors.uid(pod));
            case PodAction.DeletePodObject() ->
                    throw new IllegalStateException("the worker deletes the object itself");
        }
    }

    /** Ends the backoff of a pull if its image has been loaded or a pull Secret has changed. */
    void revisitFailedPulls(Pod pod, PodWorkerState workerState) {
        try {
            workerState.resetBackoffOfChangedPulls(
                    (container, image) -> host.pullInputs(pod, container, image));
        } catch (KubernetesClientException | ContainerRuntimeException away) {
            // The backoff stays until the next check.
        }
    }

    boolean isNodeStopping() {
        return host.isStopping();
    }

    /** Applies a shortened grace period while the Pod's containers are being stopped. */
    void shortenGracePeriod(String uid, @Nullable Pod pod) {
        killer.shortenGracePeriod(uid, pod);
    }

    /** Stops the containers of a Pod that no longer exists, by its last known spec. */
    void killRemoved(Pod pod) {
        for (var podAction : PodActionPlanner.planRemoved(pod, view.of(PodAccessors.uid(pod)))) {
            killer.kill(pod, (PodAction.KillContainers) podAction, address(pod));
            view.relist();
        }
    }

    /** Executes an action for an orphaned Pod, whose API object no longer exists. */
    void executeForOrphan(String uid, PodAction podAction) {
        switch (podAction) {
            case PodAction.KillContainers kill -> killer.killOrphans(kill);
            case PodAction.StopSandbox(String id) -> runtime.stopSandbox(id);
            case PodAction.RemoveContainer(String id) -> runtime.removeContainer(id);
            case PodAction.RemoveSandbox(String id) -> runtime.removeSandbox(id);
            case PodAction.RemoveVolumes() -> remove(uid);
            case PodAction.PrepareVolumes p -> throw notForOrphans(podAction);
            case PodAction.CreateSandbox c -> throw notForOrphans(podAction);
            case PodAction.AnnounceSandboxChange a -> throw notForOrphans(podAction);
            case PodAction.StartContainer s -> throw notForOrphans(podAction);
            case PodAction.ResizeContainer r -> throw notForOrphans(podAction);
            case PodAction.DeletePodObject d -> throw notForOrphans(podAction);
        }
    }

    private static IllegalStateException notForOrphans(PodAction podAction) {
        return new IllegalStateException("unexpected action for an orphaned Pod: " + podAction);
    }

    private @Nullable String address(Pod pod) {
        var sandbox = view.of(PodAccessors.uid(pod)).latestSandbox();
        return PodAccessors.address(pod, sandbox, hostIps.getFirst());
    }

    /** Sets up the Pod's volumes and devices that are not ready yet. */
    private void prepare(Pod pod, PodWorkerState workerState) {
        try {
            host.prepareVolumes(pod, addresses(pod), warnings(pod));
            workerState.wroteDownwardApi(pod);
        } catch (VolumeException e) {
            host.watchReferences(pod);
            throw e;
        } catch (UncheckedIOException rejected) {
            events.warning(
                    pod,
                    null,
                    "Failed",
                    "error making pod data directories: " + rejected.getMessage());
            throw rejected;
        }
        devices.prepare(pod);
    }

    /**
     * Releases the Pod's devices, then deletes its directory. The directory goes last because the
     * agent forgets the Pod without it.
     */
    private void remove(String uid) {
        devices.release(uid);
        cgroups.remove(uid);
        host.remove(uid);
    }

    /** Unprepares the devices of a Pod whose containers have terminated permanently. */
    void releaseDevices(Pod pod) {
        devices.release(pod);
    }

    /**
     * Updates the Pod's volumes whose content comes from the API server. One that fails keeps its
     * files.
     */
    void refreshVolumes(Pod pod) {
        host.refreshVolumes(pod, addresses(pod), warnings(pod));
    }

    /**
     * Releases the cgroup, volumes and devices of a Pod whose containers have terminated
     * permanently.
     */
    void release(Pod pod) {
        cgroups.remove(PodAccessors.uid(pod));
        devices.release(pod);
        try {
            host.releaseVolumes(PodAccessors.uid(pod));
        } catch (UncheckedIOException rejected) {
            events.warning(pod, null, "FailedUnMount", String.valueOf(rejected.getMessage()));
            throw rejected;
        }
    }

    /** Returns whether the Pod has volumes that {@link #refreshVolumes} updates. */
    boolean volumesNeedRefresh(Pod pod) {
        return host.volumesNeedRefresh(pod);
    }

    /**
     * Returns the versions of the ConfigMaps and Secrets that the Pod mounts, or the last known
     * versions if the API server is unreachable.
     */
    List<String> volumeSources(Pod pod, PodWorkerState workerState) {
        try {
            return host.volumeSourceVersions(pod);
        } catch (KubernetesClientException away) {
            return workerState.volumeSources();
        }
    }

    private PodAddresses addresses(Pod pod) {
        var sandbox = view.of(PodAccessors.uid(pod)).latestSandbox();
        return new PodAddresses(hostIps, PodAccessors.addresses(pod, sandbox, hostIps));
    }

    private BiConsumer<String, String> warnings(Pod pod) {
        return (reason, message) -> events.warning(pod, null, reason, message);
    }

    private void createSandbox(Pod pod, int attempt) {
        try {
            var spec = sandboxes.of(pod, attempt);
            runtime.runSandbox(cgroups.create(pod, spec));
            if (!spec.hostPorts().isEmpty() && Rootless.isEntered()) {
                events.warning(
                        pod,
                        null,
                        "PortNotPublished",
                        "Without root, host ports work only inside the cluster: use a Service of"
                                + " type NodePort or LoadBalancer");
            }
        } catch (ContainerRuntimeException | PodConfigException failure) {
            events.warning(
                    pod,
                    null,
                    "FailedCreatePodSandBox",
                    "Failed to create pod sandbox: " + failure.getMessage());
            throw failure;
        }
        view.relist();
        var sandbox = view.of(PodAccessors.uid(pod)).latestSandbox();
        if (sandbox != null) {
            network.get().beginBinding(sandbox);
            // Only now, so that a low CPU limit does not slow the sandbox's start.
            cgroups.beginLimiting(pod, sandbox);
            sandbox.ips().forEach(address -> network.get().admit(pod, address));
        }
    }

    private void start(
            PodSnapshot snapshot, PodAction.StartContainer start, PodWorkerState workerState) {
        var pod = snapshot.pod();
        var name = start.container();
        var container = PodContainer.named(pod, name);
        var observed = view.of(PodAccessors.uid(pod));
        var sandbox = observed.latestSandbox();
        if (container == null || sandbox == null) {
            return;
        }
        if (clock.instant().isBefore(start.notBefore())) {
            events.warning(pod, name, "BackOff", BackOffEventMessage.restarting(pod, name));
            return;
        }
        var lastExit = snapshot.observed().lastExit(name);
        if (lastExit != null) {
            workerState.recordRestart(name, lastExit.finishedAt(), clock.instant());
        }
        try {
            requireOwnAddresses(pod, name, sandbox);
            sandbox.ips().forEach(address -> requirePolicies(pod, name, address));
            for (var omission : host.writeManagedFiles(pod, sandbox)) {
                events.warning(pod, null, "DNSConfigForming", omission);
            }
            boolean raw = PodAccessors.usesHostNetwork(pod) || !network.get().forbidsRawSockets();
            starter.start(pod, container, start, sandbox, target(pod, name, observed), raw);
            workerState.recordStart(name);
        } catch (ContainerStartException e) {
            workerState.recordStartFailure(name, e, clock.instant());
            if (e.reason().equals("CreateContainerConfigError")) {
                host.watchReferences(pod);
            }
        } catch (UncheckedIOException rejected) { // for example on a full disk
            var why = String.valueOf(rejected.getMessage());
            events.warning(pod, name, "Failed", "Error: " + why);
            workerState.recordStartFailure(
                    name,
                    new ContainerStartException("CreateContainerConfigError", why),
                    clock.instant());
        }
    }

    private void requireOwnAddresses(Pod pod, String container, Sandbox sandbox) {
        var failure = network.get().bindAddresses(sandbox);
        if (failure != null) {
            var message = "the node cannot restrict this Pod to its own addresses: " + failure;
            events.warning(pod, container, NOT_ENFORCED, message);
            throw new ContainerStartException(NOT_ENFORCED, message);
        }
    }

    /**
     * Rejects the container start if the node cannot enforce the NetworkPolicies that select the
     * Pod.
     */
    private void requirePolicies(Pod pod, String container, String address) {
        var failure = network.get().enforcePolicies(pod, container, address);
        if (failure != null) {
            var message =
                    "a NetworkPolicy concerns this Pod, and the node cannot enforce it: " + failure;
            events.warning(pod, container, NOT_ENFORCED, message);
            throw new ContainerStartException(NOT_ENFORCED, message);
        }
    }

    /**
     * Returns the ID of the container whose process namespace the named container joins, or null.
     */
    private static @Nullable String target(Pod pod, String name, ObservedPod observed) {
        var desired = PodContainer.target(pod, name);
        var target = desired == null ? null : observed.latest(desired);
        if (desired != null && !ObservedPod.isRunning(target)) {
            throw new ContainerStartException(
                    "CreateContainerConfigError", "unable to find target container " + desired);
        }
        return target == null ? null : target.id();
    }
}
