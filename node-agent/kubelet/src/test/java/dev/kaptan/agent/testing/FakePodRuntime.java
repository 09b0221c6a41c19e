package dev.kaptan.agent.testing;

import dev.kaptan.agent.plan.ContainerStartFailure;
import dev.kaptan.agent.plan.LostContainers;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.PodAction;
import dev.kaptan.agent.plan.PodEviction;
import dev.kaptan.agent.plan.PodSnapshot;
import dev.kaptan.agent.plan.ProbeResults;
import dev.kaptan.agent.plan.ResizeState;
import dev.kaptan.agent.plan.RestartBackoff;
import dev.kaptan.agent.spec.ContainerLabels;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.ResizableResources;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.ContainerState.ExitCause;
import dev.kaptan.runtime.Sandbox;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The simulated runtime state of one Pod. It applies actions as a runtime would, with a fixed
 * clock.
 */
public final class FakePodRuntime {
    public static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

    public final Pod pod;
    public final List<Sandbox> sandboxes = new ArrayList<>();
    public final List<Container> containers = new ArrayList<>();
    public final Map<String, RestartBackoff> backOffs = new HashMap<>();
    public final Map<String, ContainerStartFailure> failures = new HashMap<>();
    public final Map<String, ProbeResults> health = new HashMap<>();
    public final Map<String, ResizableResources> sizes = new HashMap<>();
    public final List<String> resized = new ArrayList<>();
    public final List<String> started = new ArrayList<>();
    public @Nullable PodEviction eviction;
    public boolean objectDeleted;
    private int ids;

    public FakePodRuntime(Pod pod) {
        this.pod = pod;
    }

    public PodSnapshot view() {
        return new PodSnapshot(
                pod,
                LostContainers.addTo(new ObservedPod(sandboxes, containers), pod, NOW),
                backOffs,
                failures,
                health,
                new ResizeState(sizes, null, null, null, null),
                eviction,
                NOW);
    }

    public FakePodRuntime sandbox(int attempt, boolean running) {
        sandboxes.add(
                new Sandbox(
                        "s" + attempt,
                        PodAccessors.identity(pod),
                        attempt,
                        running,
                        running ? "10.244.0." + (attempt + 2) : null,
                        Map.of(),
                        NOW));
        return this;
    }

    public FakePodRuntime running(String name, int attempt) {
        return add(name, attempt, new ContainerState.Running(NOW.minusSeconds(60)));
    }

    public FakePodRuntime exited(String name, int attempt, int code) {
        return exited(name, attempt, code, NOW.minusSeconds(30));
    }

    public FakePodRuntime exited(String name, int attempt, int code, Instant at) {
        return add(
                name,
                attempt,
                new ContainerState.Exited(at.minusSeconds(5), at, code, ExitCause.EXITED, ""));
    }

    public FakePodRuntime created(String name, int attempt) {
        return add(name, attempt, new ContainerState.Created());
    }

    /** Marks the newest instance of a container as having just exited with this code. */
    public void exitWith(String name, int code) {
        var newest = Objects.requireNonNull(view().observed().latest(name));
        var at = NOW.minusSeconds(1);
        containers.replaceAll(c ->
                c == newest
                        ? with(c, new ContainerState.Exited(at, at, code, ExitCause.EXITED, ""))
                        : c);
    }

    private FakePodRuntime add(String name, int attempt, ContainerState state) {
        return add(name, attempt, 0, state);
    }

    private FakePodRuntime add(String name, int attempt, int round, ContainerState state) {
        var spec = PodContainer.named(pod, name);
        containers.add(
                new Container(
                        name + "-" + attempt + "-" + ids++,
                        sandboxes.isEmpty() ? "gone" : sandboxes.getLast().id(),
                        PodAccessors.identity(pod),
                        name,
                        attempt,
                        "sha256:1",
                        "busybox:1.36",
                        state,
                        Map.of(
                                ContainerLabels.HASH,
                                spec == null ? "" : spec.hash(),
                                ContainerLabels.ROUND,
                                Integer.toString(round)),
                        NOW.minusSeconds(100 - ids)));
        return this;
    }

    public void execute(PodAction podAction) {
        switch (podAction) {
            case PodAction.PrepareVolumes() -> {}
            case PodAction.AnnounceSandboxChange() -> {}
            case PodAction.CreateSandbox(int attempt) -> sandbox(attempt, true);
            case PodAction.KillContainers(var targets) ->
                    targets.forEach(target -> end(target.container().id()));
            case PodAction.StartContainer(String name, int attempt, int round, var notBefore) -> {
                if (!NOW.isBefore(notBefore)) {
                    start(name, attempt, round);
                }
            }
            case PodAction.ResizeContainer(Container container) -> resize(container);
            case PodAction.StopSandbox(String id) ->
                    sandboxes.replaceAll(s -> s.id().equals(id) ? stopped(s) : s);
            case PodAction.RemoveContainer(String id) ->
                    containers.removeIf(c -> c.id().equals(id));
            case PodAction.RemoveSandbox(String id) -> sandboxes.removeIf(s -> s.id().equals(id));
            case PodAction.RemoveVolumes() -> {}
            case PodAction.DeletePodObject() -> objectDeleted = true;
        }
    }

    private void resize(Container container) {
        resized.add(container.name());
        var desired = PodContainer.named(pod, container.name());
        if (desired != null) {
            sizes.put(container.id(), ResizableResources.of(desired));
        }
    }

    private void start(String name, int attempt, int round) {
        started.add(name);
        add(name, attempt, round, new ContainerState.Running(NOW.minusSeconds(60)));
        var container = PodContainer.named(pod, name);
        if (container != null && container.spec().getStartupProbe() != null) {
            health.put(
                    containers.getLast().id(),
                    ProbeResults.UNPROBED.withStartup(ProbeResults.ProbeResult.SUCCESS));
        }
    }

    private static Sandbox stopped(Sandbox sandbox) {
        return new Sandbox(
                sandbox.id(),
                sandbox.pod(),
                sandbox.attempt(),
                false,
                null,
                sandbox.labels(),
                sandbox.createdAt());
    }

    private void end(String id) {
        containers.replaceAll(c ->
                c.id().equals(id)
                        ? with(
                                c,
                                new ContainerState.Exited(
                                        NOW.minusSeconds(60), NOW, 143, ExitCause.EXITED, ""))
                        : c);
    }

    private static Container with(Container container, ContainerState state) {
        return new Container(
                container.id(),
                container.sandboxId(),
                container.pod(),
                container.name(),
                container.attempt(),
                container.imageId(),
                container.imageReference(),
                state,
                container.labels(),
                container.createdAt());
    }
}
