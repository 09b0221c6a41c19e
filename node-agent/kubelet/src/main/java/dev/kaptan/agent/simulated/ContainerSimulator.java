package dev.kaptan.agent.simulated;

import dev.kaptan.agent.handler.HookRunner;
import dev.kaptan.agent.handler.ProbeOrHookResult;
import dev.kaptan.agent.handler.ProbeOrHookTarget;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.ProbeResults;
import dev.kaptan.agent.plan.ProbeResults.ProbeResult;
import dev.kaptan.agent.probe.Prober;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.worker.PodSource;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.RuntimeInfo;
import dev.kaptan.runtime.memory.ContainerScript;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import io.fabric8.kubernetes.api.model.LifecycleHandler;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Derives the processes, probes and hooks of one node's containers from a script. Probes and hooks
 * take no time and ignore their delays, so that tests do not wait for them. No script overrides the
 * {@code SpecFailures}.
 */
public record ContainerSimulator(PodSource pods, PodScript script)
        implements ContainerScript, Prober, HookRunner {

    /** A simulated node has 32 CPUs and 256 GiB, so that production-sized workloads fit. */
    public static final RuntimeInfo NODE =
            InMemoryContainerRuntime.runtimeInfo("simulated", 32, 256L << 30);

    /** Returns the behavior of a container, or null if its Pod no longer exists. */
    @Nullable ScriptedBehavior scripted(String podUid, String name) {
        var pod = pods.pod(podUid);
        var container = pod == null ? null : PodContainer.named(pod, name);
        return pod == null || container == null ? null : script.of(pod, container);
    }

    @Override
    public SimulatedBehavior behavior(ContainerSpec spec) {
        var pod = pods.pod(spec.pod().uid());
        var container = pod == null ? null : PodContainer.named(pod, spec.name());
        if (pod == null || container == null) {
            return SimulatedBehavior.runsForever();
        }
        var failure =
                SpecFailures.startFailure(pod, container, spec.resources().memoryLimitBytes());
        return failure == null
                ? script.of(pod, container).process()
                : SimulatedBehavior.failsToStart(failure);
    }

    @Override
    public String streamRejectionMessage() {
        return "this container is simulated: it has no process to connect to";
    }

    @Override
    public Map<String, ProbeResults> health(ObservedPod observed) {
        return observed.running().stream().collect(Collectors.toMap(Container::id, this::health));
    }

    private ProbeResults health(Container container) {
        var pod = pods.pod(container.pod().uid());
        var own = pod == null ? null : PodContainer.named(pod, container.name());
        if (own != null && SpecFailures.lacksPort(own, own.spec().getStartupProbe())) {
            return ProbeResults.UNPROBED;
        }
        boolean ready =
                pod != null
                        && own != null
                        && script.of(pod, own).ready()
                        && !SpecFailures.lacksPort(own, own.spec().getReadinessProbe());
        return new ProbeResults(
                ProbeResult.SUCCESS,
                ProbeResult.SUCCESS,
                ready ? ProbeResult.SUCCESS : ProbeResult.FAILURE);
    }

    @Override
    public void syncWorkers(Pod pod, ObservedPod observed, @Nullable String address) {}

    @Override
    public void stopLivenessAndStartup(String uid) {}

    @Override
    public void stop(String uid) {}

    @Override
    public ProbeOrHookResult run(
            LifecycleHandler hook, ProbeOrHookTarget target, Duration timeout) {
        if (hook.getTcpSocket() != null) {
            return ProbeOrHookResult.failure("invalid handler: tcpSocket");
        }
        var error =
                hook.getHttpGet() == null
                        ? null
                        : SpecFailures.portError(target.container(), hook.getHttpGet().getPort());
        return error == null ? ProbeOrHookResult.success("") : ProbeOrHookResult.failure(error);
    }
}
