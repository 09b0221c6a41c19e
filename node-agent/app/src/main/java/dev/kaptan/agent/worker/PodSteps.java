package dev.kaptan.agent.worker;

import dev.kaptan.agent.container.SandboxSpecs;
import dev.kaptan.agent.device.PodDevices;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.Step;
import dev.kaptan.agent.reference.ConfigException;
import dev.kaptan.agent.reference.PodAddresses;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.PodFacts;
import dev.kaptan.agent.volume.PodFiles;
import dev.kaptan.agent.volume.PodVolumes;
import dev.kaptan.agent.volume.VolumeException;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.RuntimeFailure;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Carries out steps of a Pod's plan, one at a time. */
public final class PodSteps {
    private static final String NOT_ENFORCED = "NetworkPolicyNotEnforced";

    private final ContainerRuntime runtime;
    private final RuntimeView view;
    private final PodVolumes volumes;
    private final PodFiles files;
    private final ContainerStart starts;
    private final ContainerKill kills;
    private final PodResizes resizes;
    private final DeviceSteps devices;
    private final PodEvents events;
    private final Supplier<PodNetwork> network;
    private final String hostIp;
    private final SandboxSpecs sandboxes;
    private final InstantSource clock;

    public PodSteps(
            ContainerRuntime runtime,
            RuntimeView view,
            PodVolumes volumes,
            PodFiles files,
            ContainerStart starts,
            ContainerKill kills,
            PodResizes resizes,
            PodDevices devices,
            PodEvents events,
            Supplier<PodNetwork> network,
            String hostIp,
            SandboxSpecs sandboxes,
            InstantSource clock) {
        this.sandboxes = sandboxes;
        this.runtime = runtime;
        this.view = view;
        this.volumes = volumes;
        this.files = files;
        this.starts = starts;
        this.kills = kills;
        this.resizes = resizes;
        this.devices = new DeviceSteps(devices, events);
        this.events = events;
        this.network = network;
        this.hostIp = hostIp;
        this.clock = clock;
    }

    /**
     * @throws RuntimeFailure if the rest of the plan cannot be carried out now
     * @throws VolumeException likewise
     * @throws ConfigException likewise
     */
    void carryOut(Pod pod, Step step, PodMemory memory) {
        switch (step) {
            case Step.PrepareVolumes() -> prepare(pod);
            case Step.CreateSandbox(int attempt) -> createSandbox(pod, attempt);
            case Step.AnnounceSandboxChange() ->
                    events.normal(
                            pod,
                            null,
                            "SandboxChanged",
                            "Pod sandbox changed, it will be killed and re-created.");
            case Step.Kill kill -> kills.kill(pod, kill, address(pod));
            case Step.Start start -> start(pod, start, memory);
            case Step.Resize(var container) -> resizes.resize(pod, container, memory);
            case Step.StopSandbox(String id) -> runtime.stopSandbox(id);
            case Step.RemoveContainer(String id) -> runtime.removeContainer(id);
            case Step.RemoveSandbox(String id) -> runtime.removeSandbox(id);
            case Step.RemoveVolumes() -> remove(PodFacts.uid(pod));
            case Step.DeleteObject() ->
                    throw new IllegalStateException("the worker deletes the object itself");
        }
    }

    /** The Pod may have got less time to end, while a step that ends it is under way. */
    void hasten(String uid, @Nullable Pod pod) {
        kills.hasten(uid, pod);
    }

    /** Steps of a Pod that the API has forgotten need no Pod. */
    void carryOutOrphan(String uid, Step step) {
        switch (step) {
            case Step.Kill kill -> kills.killOrphans(kill);
            case Step.StopSandbox(String id) -> runtime.stopSandbox(id);
            case Step.RemoveContainer(String id) -> runtime.removeContainer(id);
            case Step.RemoveSandbox(String id) -> runtime.removeSandbox(id);
            case Step.RemoveVolumes() -> remove(uid);
            case Step.PrepareVolumes p -> throw notForOrphans(step);
            case Step.CreateSandbox c -> throw notForOrphans(step);
            case Step.AnnounceSandboxChange a -> throw notForOrphans(step);
            case Step.Start s -> throw notForOrphans(step);
            case Step.Resize r -> throw notForOrphans(step);
            case Step.DeleteObject d -> throw notForOrphans(step);
        }
    }

    private static IllegalStateException notForOrphans(Step step) {
        return new IllegalStateException("not planned for a Pod without an object: " + step);
    }

    private String address(Pod pod) {
        var sandbox = view.of(PodFacts.uid(pod)).latestSandbox();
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
            volumes.release(PodFacts.uid(pod));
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
    List<String> volumeSources(Pod pod, PodMemory memory) {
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
        } catch (RuntimeFailure | ConfigException failure) {
            events.warning(
                    pod,
                    null,
                    "FailedCreatePodSandBox",
                    "Failed to create pod sandbox: " + failure.getMessage());
            throw failure;
        }
        view.relist();
        var sandbox = view.of(PodFacts.uid(pod)).latestSandbox();
        if (sandbox != null && sandbox.ip() != null) {
            network.get().admit(pod, sandbox.ip());
        }
    }

    private void start(Pod pod, Step.Start start, PodMemory memory) {
        var name = start.container();
        var container = PodContainer.named(pod, name);
        var observed = view.of(PodFacts.uid(pod));
        var sandbox = observed.latestSandbox();
        if (container == null || sandbox == null) {
            return;
        }
        noteRestart(observed, name, memory);
        try {
            requirePolicies(pod, name, sandbox.ip());
            for (var omission : files.write(pod, SandboxSpecs.hostname(pod), sandbox.ip())) {
                events.warning(pod, null, "DNSConfigForming", omission);
            }
            starts.start(pod, container, start, sandbox, target(pod, name, observed));
            memory.started(name);
        } catch (StartException e) {
            memory.failed(name, e, clock.instant());
        } catch (UncheckedIOException refused) { // as on a full disk
            var why = String.valueOf(refused.getMessage());
            events.warning(pod, name, "Failed", "Error: " + why);
            memory.failed(
                    name, new StartException("CreateContainerConfigError", why), clock.instant());
        }
    }

    /** Fails closed: an isolated Pod does not run on a host that cannot isolate it. */
    private void requirePolicies(Pod pod, String container, @Nullable String address) {
        var failure = address == null ? null : network.get().enforcePolicies(pod, address);
        if (failure != null) {
            var message =
                    "a NetworkPolicy selects this Pod, and the node cannot enforce it: " + failure;
            events.warning(pod, container, NOT_ENFORCED, message);
            throw new StartException(NOT_ENFORCED, message);
        }
    }

    /** The id of the container whose processes this one shares, or null. */
    private static @Nullable String target(Pod pod, String name, ObservedPod observed) {
        var wanted = PodContainer.target(pod, name);
        var target = wanted == null ? null : observed.latest(wanted);
        if (wanted != null && !ObservedPod.isRunning(target)) {
            throw new StartException(
                    "CreateContainerConfigError", "unable to find target container " + wanted);
        }
        return target == null ? null : target.id();
    }

    private void noteRestart(ObservedPod observed, String name, PodMemory memory) {
        var ended = observed.latest(name);
        if (ended != null && ObservedPod.exit(ended) != null) {
            memory.restarting(ended, clock.instant());
        }
    }
}
