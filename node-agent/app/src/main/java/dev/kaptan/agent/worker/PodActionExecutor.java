package dev.kaptan.agent.worker;

import dev.kaptan.agent.container.SandboxSpecFactory;
import dev.kaptan.agent.device.DraManager;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.PodAction;
import dev.kaptan.agent.reference.PodAddresses;
import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.volume.ManagedPodFiles;
import dev.kaptan.agent.volume.VolumeException;
import dev.kaptan.agent.volume.VolumeManager;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Carries out steps of a Pod's plan, one at a time. */
public final class PodActionExecutor {
    private static final String NOT_ENFORCED = "NetworkPolicyNotEnforced";

    private final ContainerRuntime runtime;
    private final RuntimePodCache view;
    private final VolumeManager volumes;
    private final ManagedPodFiles files;
    private final ContainerStarter starts;
    private final ContainerKiller kills;
    private final PodResizer resizes;
    private final PodDeviceActions devices;
    private final PodEvents events;
    private final Supplier<PodNetworkRules> network;
    private final String hostIp;
    private final SandboxSpecFactory sandboxes;
    private final InstantSource clock;

    public PodActionExecutor(
            ContainerRuntime runtime,
            RuntimePodCache view,
            VolumeManager volumes,
            ManagedPodFiles files,
            ContainerStarter starts,
            ContainerKiller kills,
            PodResizer resizes,
            DraManager devices,
            PodEvents events,
            Supplier<PodNetworkRules> network,
            String hostIp,
            SandboxSpecFactory sandboxes,
            InstantSource clock) {
        this.sandboxes = sandboxes;
        this.runtime = runtime;
        this.view = view;
        this.volumes = volumes;
        this.files = files;
        this.starts = starts;
        this.kills = kills;
        this.resizes = resizes;
        this.devices = new PodDeviceActions(devices, events);
        this.events = events;
        this.network = network;
        this.hostIp = hostIp;
        this.clock = clock;
    }

    /**
     * @throws ContainerRuntimeException if the rest of the plan cannot be carried out now
     * @throws VolumeException likewise
     * @throws PodConfigException likewise
     */
    void carryOut(Pod pod, PodAction step, PodWorkerState memory) {
        switch (step) {
            case PodAction.PrepareVolumes() -> prepare(pod);
            case PodAction.CreateSandbox(int attempt) -> createSandbox(pod, attempt);
            case PodAction.AnnounceSandboxChange() ->
                    events.normal(
                            pod,
                            null,
                            "SandboxChanged",
                            "Pod sandbox changed, it will be killed and re-created.");
            case PodAction.KillContainers kill -> kills.kill(pod, kill, address(pod));
            case PodAction.StartContainer start -> start(pod, start, memory);
            case PodAction.ResizeContainer(var container) -> resizes.resize(pod, container, memory);
            case PodAction.StopSandbox(String id) -> runtime.stopSandbox(id);
            case PodAction.RemoveContainer(String id) -> runtime.removeContainer(id);
            case PodAction.RemoveSandbox(String id) -> runtime.removeSandbox(id);
            case PodAction.RemoveVolumes() -> remove(PodAccessors.uid(pod));
            case PodAction.DeletePodObject() ->
                    throw new IllegalStateException("the worker deletes the object itself");
        }
    }

    /** The Pod may have got less time to end, while a step that ends it is under way. */
    void hasten(String uid, @Nullable Pod pod) {
        kills.hasten(uid, pod);
    }

    /** Steps of a Pod that the API has forgotten need no Pod. */
    void carryOutOrphan(String uid, PodAction step) {
        switch (step) {
            case PodAction.KillContainers kill -> kills.killOrphans(kill);
            case PodAction.StopSandbox(String id) -> runtime.stopSandbox(id);
            case PodAction.RemoveContainer(String id) -> runtime.removeContainer(id);
            case PodAction.RemoveSandbox(String id) -> runtime.removeSandbox(id);
            case PodAction.RemoveVolumes() -> remove(uid);
            case PodAction.PrepareVolumes p -> throw notForOrphans(step);
            case PodAction.CreateSandbox c -> throw notForOrphans(step);
            case PodAction.AnnounceSandboxChange a -> throw notForOrphans(step);
            case PodAction.StartContainer s -> throw notForOrphans(step);
            case PodAction.ResizeContainer r -> throw notForOrphans(step);
            case PodAction.DeletePodObject d -> throw notForOrphans(step);
        }
    }

    private static IllegalStateException notForOrphans(PodAction step) {
        return new IllegalStateException("not planned for a Pod without an object: " + step);
    }

    private String address(Pod pod) {
        var sandbox = view.of(PodAccessors.uid(pod)).latestSandbox();
        return sandbox == null || sandbox.ip() == null ? hostIp : sandbox.ip();
    }

    /** Makes volumes and devices that are missing. */
    private void prepare(Pod pod) {
        try {
            tellOfVolumes(pod, volumes::prepare);
        } catch (UncheckedIOException refused) {
            events.warning(
                    pod,
                    null,
                    "Failed",
                    "error making pod data directories: " + refused.getMessage());
            throw refused;
        }
        devices.prepare(pod);
    }

    /** The Pod's directory goes last: without it the agent would not know of the Pod any more. */
    private void remove(String uid) {
        devices.release(uid);
        volumes.remove(uid);
    }

    /** Gives back the devices of a Pod whose containers have ended for good. */
    void releaseDevices(Pod pod) {
        devices.release(pod);
    }

    /** Updates the volumes with content from the API. */
    void refreshVolumes(Pod pod) {
        tellOfVolumes(pod, volumes::refresh);
    }

    /** Gives back the volumes and devices of a Pod whose containers have ended for good. */
    void release(Pod pod) {
        devices.release(pod);
        try {
            volumes.release(PodAccessors.uid(pod));
        } catch (UncheckedIOException refused) {
            events.warning(pod, null, "FailedUnMount", String.valueOf(refused.getMessage()));
            throw refused;
        }
    }

    /** Whether {@link #refreshVolumes} may ever have something to do. */
    boolean volumesFollowApi(Pod pod) {
        return volumes.followsApi(pod);
    }

    /** Versions of what the volumes show; the last ones while the API does not answer. */
    List<String> volumeSources(Pod pod, PodWorkerState memory) {
        try {
            return volumes.sourceVersions(pod);
        } catch (KubernetesClientException away) {
            return memory.volumeSources();
        }
    }

    private void tellOfVolumes(Pod pod, BiFunction<Pod, PodAddresses, List<String>> action) {
        try {
            for (var warning : action.apply(pod, new PodAddresses(hostIp, address(pod)))) {
                events.warning(pod, null, "VolumeNotInMemory", warning);
            }
        } catch (VolumeException e) {
            events.warning(pod, null, "FailedMount", String.valueOf(e.getMessage()));
            throw e;
        }
    }

    private void createSandbox(Pod pod, int attempt) {
        try {
            runtime.runSandbox(sandboxes.of(pod, attempt));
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
        if (sandbox != null && sandbox.ip() != null) {
            network.get().admit(pod, sandbox.ip());
        }
    }

    private void start(Pod pod, PodAction.StartContainer start, PodWorkerState memory) {
        var name = start.container();
        var container = PodContainer.named(pod, name);
        var observed = view.of(PodAccessors.uid(pod));
        var sandbox = observed.latestSandbox();
        if (container == null || sandbox == null) {
            return;
        }
        noteRestart(observed, name, memory);
        try {
            requirePolicies(pod, name, sandbox.ip());
            for (var omission : files.write(pod, SandboxSpecFactory.hostname(pod), sandbox.ip())) {
                events.warning(pod, null, "DNSConfigForming", omission);
            }
            starts.start(pod, container, start, sandbox, target(pod, name, observed));
            memory.started(name);
        } catch (ContainerStartException e) {
            memory.failed(name, e, clock.instant());
        } catch (UncheckedIOException refused) { // as on a full disk
            var why = String.valueOf(refused.getMessage());
            events.warning(pod, name, "Failed", "Error: " + why);
            memory.failed(
                    name, new ContainerStartException("CreateContainerConfigError", why), clock.instant());
        }
    }

    /** Fails closed: an isolated Pod does not run on a host that cannot isolate it. */
    private void requirePolicies(Pod pod, String container, @Nullable String address) {
        var failure = address == null ? null : network.get().enforcePolicies(pod, address);
        if (failure != null) {
            var message =
                    "a NetworkPolicy selects this Pod, and the node cannot enforce it: " + failure;
            events.warning(pod, container, NOT_ENFORCED, message);
            throw new ContainerStartException(NOT_ENFORCED, message);
        }
    }

    /** The id of the container whose processes this one shares, or null. */
    private static @Nullable String target(Pod pod, String name, ObservedPod observed) {
        var wanted = PodContainer.target(pod, name);
        var target = wanted == null ? null : observed.latest(wanted);
        if (wanted != null && !ObservedPod.isRunning(target)) {
            throw new ContainerStartException(
                    "CreateContainerConfigError", "unable to find target container " + wanted);
        }
        return target == null ? null : target.id();
    }

    private void noteRestart(ObservedPod observed, String name, PodWorkerState memory) {
        var ended = observed.latest(name);
        if (ended != null && ObservedPod.exit(ended) != null) {
            memory.restarting(ended, clock.instant());
        }
    }
}
