package dev.kaptan.agent.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.container.ContainerSpecFactory;
import dev.kaptan.agent.container.SeccompProfileLoader;
import dev.kaptan.agent.handler.ProbeOrHookRunner;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.ProbeResults;
import dev.kaptan.agent.plan.ProbeResults.ProbeResult;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.client.testing.FakeClock;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.ProbeBuilder;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;

class ProbeManagerTest {

    private static final class SilentListener implements ProbeManager.ProbeListener {
        @Override
        public void changed(Pod pod) {}

        @Override
        public void unhealthy(Pod pod, String container, String message) {}

        @Override
        public void warning(Pod pod, String container, String message) {}
    }

    private final FakeClock timers = new FakeClock();
    private final InMemoryContainerRuntime runtime =
            new InMemoryContainerRuntime(
                    timers.withZone(ZoneOffset.UTC), spec -> SimulatedBehavior.runsForever());

    private final ProbeManager probes =
            new ProbeManager(
                    new ProbeOrHookRunner(runtime, timers, () -> 37),
                    new SilentListener(),
                    Runnable::run,
                    timers,
                    timers);

    private ObservedPod start(Pod pod) {
        runtime.withImage("busybox:1.36").updatePodCidr(List.of("10.244.0.0/24"));
        var sandbox = runtime.runSandbox(SandboxSpec.plain(PodAccessors.identity(pod), 0));
        var config =
                new ContainerSpecFactory.InstanceConfig(
                        0, 0, runtime.image("busybox:1.36"), Map.of(), List.of(), List.of());
        var spec =
                new ContainerSpecFactory(
                                1L << 30,
                                new SeccompProfileLoader(Path.of("none"), true, List.of()))
                        .of(pod, PodContainer.mainContainers(pod).getFirst(), config);
        String id = runtime.createContainer(sandbox, spec);
        runtime.startContainer(id);
        return new ObservedPod(List.of(), List.of(runtime.container(id)));
    }

    @Test
    void probesReadinessAsSoonAsTheStartupProbeSucceeds() {
        var hourly =
                new ProbeBuilder()
                        .withNewExec()
                        .withCommand("true")
                        .endExec()
                        .withPeriodSeconds(3600)
                        .build();
        var container = TestPods.container("app");
        container.setReadinessProbe(hourly);
        container.setStartupProbe(new ProbeBuilder(hourly).withPeriodSeconds(10).build());
        var pod = TestPods.pod("Always", container);
        probes.syncWorkers(pod, ObservedPod.EMPTY, null);
        timers.advance(Duration.ofSeconds(2));
        var observed = start(pod);
        probes.syncWorkers(pod, observed, "10.244.0.2");

        timers.advance(Duration.ofSeconds(7));
        assertThat(probes.health(observed).values()).containsExactly(ProbeResults.UNPROBED);
        timers.advance(Duration.ofSeconds(1));
        assertThat(probes.health(observed).values())
                .extracting(ProbeResults::readiness)
                .containsExactly(ProbeResult.SUCCESS);
    }

    @Test
    void aRestartedAgentKeepsTheReportedResultsOfTheSameContainerOnly() {
        var notYet =
                new ProbeBuilder()
                        .withNewExec()
                        .withCommand("false")
                        .endExec()
                        .withInitialDelaySeconds(3600)
                        .build();
        var container = TestPods.container("app");
        container.setReadinessProbe(notYet);
        container.setStartupProbe(notYet);
        var pod = TestPods.pod("Always", container);
        var observed = start(pod);
        var id = observed.running().getFirst().id();

        assertThat(resultsAfterStart(pod, observed, id))
                .isEqualTo(
                        ProbeResults.UNPROBED
                                .withStartup(ProbeResult.SUCCESS)
                                .withReadiness(ProbeResult.SUCCESS));
        assertThat(resultsAfterStart(pod, observed, "earlier")).isEqualTo(ProbeResults.UNPROBED);
    }

    private ProbeResults resultsAfterStart(Pod pod, ObservedPod observed, String readyContainer) {
        pod.setStatus(
                new PodStatusBuilder()
                        .addNewContainerStatus()
                        .withName("app")
                        .withContainerID("containerd://" + readyContainer)
                        .withStarted(true)
                        .withReady(true)
                        .endContainerStatus()
                        .build());
        probes.syncWorkers(pod, observed, "10.244.0.2");
        var results = probes.health(observed).values().iterator().next();
        probes.stop(pod.getMetadata().getUid());
        return results;
    }
}
