package dev.kaptan.agent.worker;

import dev.kaptan.agent.cgroup.PodCgroups;
import dev.kaptan.agent.container.ContainerSpecFactory;
import dev.kaptan.agent.environment.EnvironmentResolver;
import dev.kaptan.agent.handler.ProbeOrHookTarget;
import dev.kaptan.agent.image.ImagePullException;
import dev.kaptan.agent.plan.ContainerStartFailure;
import dev.kaptan.agent.plan.PodAction;
import dev.kaptan.agent.reference.PodAddresses;
import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.volume.ImageVolumeStore;
import dev.kaptan.runtime.ContainerResources;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.RuntimeFeature;
import dev.kaptan.runtime.Sandbox;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntSupplier;

/** Starts one container in a sandbox and records the events. */
public final class ContainerStarter {
    private final ContainerRuntime runtime;
    private final PodHost host;
    private final PodCgroups cgroups;
    private final EnvironmentResolver environment;
    private final ServiceEnvSource services;
    private final ContainerSpecFactory specs;
    private final LifecycleHookRunner hooks;
    private final ContainerKiller killer;
    private final PodEventSink events;
    private final IntSupplier minor;
    private final List<String> hostIps;

    /** Read for the first container with a limit. */
    private volatile @Nullable Set<RuntimeFeature> features;

    /**
     * @param minor the node's minor version of Kubernetes, which decides the wording of events
     */
    public ContainerStarter(
            ContainerRuntime runtime,
            PodHost host,
            PodCgroups cgroups,
            EnvironmentResolver environment,
            ServiceEnvSource services,
            ContainerSpecFactory specs,
            LifecycleHookRunner hooks,
            ContainerKiller killer,
            PodEventSink events,
            IntSupplier minor,
            List<String> hostIps) {
        this.runtime = runtime;
        this.host = host;
        this.cgroups = cgroups;
        this.environment = environment;
        this.services = services;
        this.specs = specs;
        this.hooks = hooks;
        this.killer = killer;
        this.events = events;
        this.minor = minor;
        this.hostIps = hostIps;
    }

    /**
     * Ensures that the image is present, then creates and starts the container.
     *
     * @param target the ID of the container whose process namespace to join, or null
     * @param rawSockets whether the container keeps that default capability
     * @throws ContainerStartException with the reason for the container's Waiting state
     */
    void start(
            Pod pod,
            PodContainer container,
            PodAction.StartContainer step,
            Sandbox sandbox,
            @Nullable String target,
            boolean rawSockets) {
        var image =
                ensureImage(
                        pod,
                        container,
                        container.image(),
                        events -> host.ensureImage(pod, container, events));
        for (var volume : ImageVolumeStore.of(pod, container)) {
            ensureImage(
                    pod,
                    container,
                    volume.getImage().getReference(),
                    events -> {
                        host.ensureImageVolume(pod, volume, events);
                        return image;
                    });
        }
        var spec = specOf(pod, container, step, sandbox, image).sharingProcessesOf(target);
        reportUnenforcedLimits(pod, container, spec.resources());
        var id =
                create(pod, container, sandbox, rawSockets ? spec : spec.withoutDefault("NET_RAW"));
        boolean named = minor.getAsInt() < 35; // since then, the events of all containers aggregate
        events.normal(
                pod,
                container.name(),
                "Created",
                named ? "Created container: " + container.name() : "Container created");
        cgroups.awaitLimits(PodAccessors.uid(pod));
        try {
            runtime.startContainer(id);
        } catch (ContainerRuntimeException failure) {
            throw failed(pod, container, ContainerStartFailure.RUN, failure.getMessage());
        }
        events.normal(
                pod,
                container.name(),
                "Started",
                named ? "Started container " + container.name() : "Container started");
        var address = PodAccessors.address(pod, sandbox, hostIps.getFirst());
        postStart(pod, new ProbeOrHookTarget(container, id, address));
    }

    private void reportUnenforcedLimits(
            Pod pod, PodContainer container, ContainerResources resources) {
        if (resources.cpuQuotaMicros() == 0) {
            return;
        }
        var known = features;
        if (known == null) {
            known = runtime.info().features();
            features = known;
        }
        if (!known.contains(RuntimeFeature.CPU_QUOTA)) {
            events.warning(
                    pod,
                    container.name(),
                    "LimitsNotEnforced",
                    "This node does not enforce the container's limit of cpu");
        }
    }

    /** A container whose hook fails is stopped like any other: after its preStop hook. */
    private void postStart(Pod pod, ProbeOrHookTarget target) {
        var failure = hooks.postStart(pod, target);
        if (failure == null || Thread.currentThread().isInterrupted()) {
            return;
        }
        var started = runtime.container(target.containerId());
        if (started != null) {
            var kill =
                    new PodAction.KillTarget(
                            started, PodAccessors.gracePeriod(pod), "FailedPostStartHook");
            killer.kill(pod, new PodAction.KillContainers(List.of(kill)), target.address());
        }
        throw new ContainerStartException(ContainerStartFailure.POST_START, failure);
    }

    private Image ensureImage(
            Pod pod,
            PodContainer container,
            @Nullable String reference,
            Function<BiConsumer<String, String>, Image> pull) {
        try {
            return pull.apply(
                    (reason, message) -> events.normal(pod, container.name(), reason, message));
        } catch (ImagePullException e) {
            var message = String.valueOf(e.getMessage());
            events.warning(pod, container.name(), eventReason(e), eventText(reference, e, message));
            events.warning(pod, container.name(), "Failed", "Error: " + e.reason());
            throw new ContainerStartException(e.reason(), message, String.valueOf(reference));
        }
    }

    private static String eventReason(ImagePullException e) {
        return switch (e.reason()) {
            case "ErrImageNeverPull" -> "ErrImageNeverPull";
            case "InvalidImageName" -> "InspectFailed";
            default -> "Failed";
        };
    }

    private static String eventText(
            @Nullable String reference, ImagePullException e, String message) {
        return e.reason().equals("ErrImagePull")
                ? "Failed to pull image \"%s\": %s".formatted(reference, message)
                : message;
    }

    private ContainerSpec specOf(
            Pod pod,
            PodContainer container,
            PodAction.StartContainer step,
            Sandbox sandbox,
            Image image) {
        try {
            var addresses =
                    new PodAddresses(hostIps, PodAccessors.addresses(pod, sandbox, hostIps));
            var env = environment.of(pod, container, services.variables(pod), addresses);
            var instanceConfig =
                    new ContainerSpecFactory.InstanceConfig(
                            step.attempt(),
                            step.round(),
                            image,
                            env,
                            host.mounts(pod, container, step.attempt(), env),
                            host.volumeGroups(pod));
            return host.addDevices(specs.of(pod, container, instanceConfig), pod, container);
        } catch (PodConfigException e) {
            throw failed(pod, container, "CreateContainerConfigError", e.getMessage());
        }
    }

    private String create(Pod pod, PodContainer container, Sandbox sandbox, ContainerSpec spec) {
        try {
            return runtime.createContainer(sandbox.id(), spec);
        } catch (ContainerRuntimeException failure) {
            throw failed(pod, container, "CreateContainerError", failure.getMessage());
        }
    }

    private ContainerStartException failed(
            Pod pod, PodContainer container, String reason, @Nullable String message) {
        var text = String.valueOf(message);
        events.warning(pod, container.name(), "Failed", "Error: " + text);
        return new ContainerStartException(reason, text);
    }
}
