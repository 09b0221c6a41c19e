package dev.kaptan.runtime.memory;

import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerResources;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.ContainerState.Created;
import dev.kaptan.runtime.ContainerState.ExitCause;
import dev.kaptan.runtime.ContainerState.Exited;
import dev.kaptan.runtime.ContainerState.Running;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** A simulated container and its behavior; immutable. */
record InMemoryContainer(
        String id,
        String sandboxId,
        ContainerSpec spec,
        SimulatedBehavior behaviour,
        Instant createdAt,
        ContainerState state,
        List<InMemoryLogWriter.Line> log) {

    Container view() {
        return new Container(
                id,
                sandboxId,
                spec.pod(),
                spec.name(),
                spec.attempt(),
                spec.imageId(),
                spec.imageReference(),
                state,
                spec.labels(),
                createdAt);
    }

    boolean isRunning() {
        return state instanceof Running;
    }

    InMemoryContainer started(Instant now) {
        if (!(state instanceof Created)) {
            return this;
        }
        String failure = behaviour.startFailure();
        return failure == null
                ? with(new Running(now)).printed(now, behaviour.log())
                : with(new Exited(now, now, behaviour.exitCode(), ExitCause.START_FAILED, failure));
    }

    /** Returns the container after a stop: it exits cleanly or is killed. */
    InMemoryContainer stopped(Instant now) {
        return ended(now, behaviour.handlesStopSignal() ? 0 : 137, ExitCause.EXITED);
    }

    InMemoryContainer ended(Instant now, int exitCode, ExitCause cause) {
        return state instanceof Running(Instant startedAt)
                ? with(new Exited(startedAt, now, exitCode, cause, ""))
                : this;
    }

    /**
     * Returns the container's state at the given time: exited if its lifetime is over, otherwise
     * unchanged.
     */
    InMemoryContainer asOf(Instant now) {
        if (behaviour.lifetime() != null && state instanceof Running(Instant startedAt)) {
            Instant end = startedAt.plus(behaviour.lifetime());
            return end.isAfter(now) ? this : ended(end, behaviour.exitCode(), behaviour.cause());
        }
        return this;
    }

    InMemoryContainer printed(Instant now, List<String> lines) {
        if (!isRunning()) {
            return this;
        }
        var longer =
                Stream.concat(
                        log.stream(),
                        lines.stream().map(line -> new InMemoryLogWriter.Line(now, line)));
        return new InMemoryContainer(
                id, sandboxId, spec, behaviour, createdAt, state, longer.toList());
    }

    InMemoryContainer resized(ContainerResources resources) {
        return new InMemoryContainer(
                id, sandboxId, spec.with(resources), behaviour, createdAt, state, log);
    }

    private InMemoryContainer with(ContainerState next) {
        return new InMemoryContainer(id, sandboxId, spec, behaviour, createdAt, next, log);
    }
}
