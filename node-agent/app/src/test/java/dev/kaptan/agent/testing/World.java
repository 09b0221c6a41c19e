package dev.kaptan.agent.testing;

import dev.kaptan.agent.plan.BackOff;
import dev.kaptan.agent.plan.Eviction;
import dev.kaptan.agent.plan.Health;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.PodView;
import dev.kaptan.agent.plan.Resizing;
import dev.kaptan.agent.plan.StartFailure;
import dev.kaptan.agent.plan.Step;
import dev.kaptan.agent.spec.ContainerLabels;
import dev.kaptan.agent.spec.ContainerSize;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.PodFacts;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.ContainerState.Cause;
import dev.kaptan.runtime.Sandbox;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** What the runtime has of one Pod, changed by steps as a runtime would, with no time passing. */
public final class World {
    public static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

    public final Pod pod;
    public final List<Sandbox> sandboxes = new ArrayList<>();
    public final List<Container> containers = new ArrayList<>();
    public final Map<String, BackOff> backOffs = new HashMap<>();
    public final Map<String, StartFailure> failures = new HashMap<>();
    public final Map<String, Health> health = new HashMap<>();
    public final Map<String, ContainerSize> sizes = new HashMap<>();
    public final List<String> resized = new ArrayList<>();
    public final List<String> started = new ArrayList<>();
    public @Nullable Eviction eviction;
    public boolean objectDeleted;
    private int ids;

    public World(Pod pod) {
        this.pod = pod;
    }

    public PodView view() {
        return new PodView(
                pod,
                new ObservedPod(sandboxes, containers),
                backOffs,
                failures,
                health,
                new Resizing(sizes, null, null, null),
                eviction,
                NOW);
    }

    public World sandbox(int attempt, boolean running) {
        sandboxes.add(
                new Sandbox(
                        "s" + attempt,
                        PodFacts.identity(pod),
                        attempt,
                        running,
                        running ? "10.244.0." + (attempt + 2) : null,
                        Map.of(),
                        NOW));
        return this;
    }

    public World running(String name, int attempt) {
        return add(name, attempt, new ContainerState.Running(NOW.minusSeconds(60)));
    }

    public World exited(String name, int attempt, int code) {
        return exited(name, attempt, code, NOW.minusSeconds(30));
    }

    public World exited(String name, int attempt, int code, Instant at) {
        return add(
                name,
                attempt,
                new ContainerState.Exited(at.minusSeconds(5), at, code, Cause.ENDED, ""));
    }

    public World created(String name, int attempt) {
        return add(name, attempt, new ContainerState.Created());
    }

    /** The newest run of a container ends with this code, a moment ago. */
    public void ends(String name, int code) {
        var newest = Objects.requireNonNull(view().observed().latest(name));
        var at = NOW.minusSeconds(1);
        containers.replaceAll(c ->
                c == newest
                        ? with(c, new ContainerState.Exited(at, at, code, Cause.ENDED, ""))
                        : c);
    }

    private World add(String name, int attempt, ContainerState state) {
        return add(name, attempt, 0, state);
    }

    private World add(String name, int attempt, int round, ContainerState state) {
        var spec = PodContainer.named(pod, name);
        containers.add(
                new Container(
                        name + "-" + attempt + "-" + ids++,
                        sandboxes.isEmpty() ? "gone" : sandboxes.getLast().id(),
                        PodFacts.identity(pod),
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

    public void carryOut(Step step) {
        switch (step) {
            case Step.PrepareVolumes() -> {}
            case Step.AnnounceSandboxChange() -> {}
            case Step.CreateSandbox(int attempt) -> sandbox(attempt, true);
            case Step.Kill(var targets) -> targets.forEach(target -> end(target.container().id()));
            case Step.Start(String name, int attempt, int round) -> start(name, attempt, round);
            case Step.Resize(Container container) -> resize(container);
            case Step.StopSandbox(String id) ->
                    sandboxes.replaceAll(s -> s.id().equals(id) ? stopped(s) : s);
            case Step.RemoveContainer(String id) -> containers.removeIf(c -> c.id().equals(id));
            case Step.RemoveSandbox(String id) -> sandboxes.removeIf(s -> s.id().equals(id));
            case Step.RemoveVolumes() -> {}
            case Step.DeleteObject() -> objectDeleted = true;
        }
    }

    private void resize(Container container) {
        resized.add(container.name());
        var wanted = PodContainer.named(pod, container.name());
        if (wanted != null) {
            sizes.put(container.id(), ContainerSize.of(wanted));
        }
    }

    private void start(String name, int attempt, int round) {
        started.add(name);
        add(name, attempt, round, new ContainerState.Running(NOW.minusSeconds(60)));
        var container = PodContainer.named(pod, name);
        if (container != null && container.spec().getStartupProbe() != null) {
            health.put(
                    containers.getLast().id(), Health.UNPROBED.withStartup(Health.Verdict.SUCCESS));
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
                                        NOW.minusSeconds(60), NOW, 143, Cause.ENDED, ""))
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
