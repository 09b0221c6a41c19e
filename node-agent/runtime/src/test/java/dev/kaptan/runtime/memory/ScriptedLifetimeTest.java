package dev.kaptan.runtime.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.ContainerState.ExitCause;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.TestSpecs;

import org.junit.jupiter.api.Test;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

class ScriptedLifetimeTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final AtomicReference<Instant> now = new AtomicReference<>(START);
    private final Clock clock = ((InstantSource) now::get).withZone(ZoneOffset.UTC);

    @Test
    void exitsAContainerWhenItsLifetimeIsOver() {
        var runtime = runtime(SimulatedBehavior.exits(4, Duration.ofSeconds(10)));
        String id = start(runtime);
        now.set(START.plusSeconds(9));
        assertThat(runtime.container(id).state()).isEqualTo(new ContainerState.Running(START));
        now.set(START.plusSeconds(60));
        assertThat(runtime.container(id).state())
                .isEqualTo(
                        new ContainerState.Exited(
                                START, START.plusSeconds(10), 4, ExitCause.EXITED, ""));
    }

    @Test
    void notifiesListenersOnceOfEachExit() {
        var runtime = runtime(SimulatedBehavior.runsOutOfMemory(Duration.ofSeconds(1)));
        String id = start(runtime);
        List<String> hints = new ArrayList<>();
        runtime.onChange(hints::add);
        runtime.settle();
        assertThat(hints).containsExactly("");
        now.set(START.plusSeconds(2));
        runtime.settle();
        runtime.settle();
        assertThat(hints).containsExactly("", id);
    }

    private InMemoryContainerRuntime runtime(SimulatedBehavior behaviour) {
        return new InMemoryContainerRuntime(clock, spec -> behaviour).withImage(TestSpecs.BUSYBOX);
    }

    private static String start(InMemoryContainerRuntime runtime) {
        var pod = TestSpecs.pod("scripted");
        runtime.updatePodCidr(List.of("10.244.0.0/24"));
        String sandbox = runtime.runSandbox(SandboxSpec.plain(pod, 0));
        var spec = TestSpecs.container(pod, runtime.image(TestSpecs.BUSYBOX), List.of("any"));
        String id = runtime.createContainer(sandbox, spec);
        runtime.startContainer(id);
        return id;
    }
}
