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
 * take no time and ignore their delays, so that tests do not wait for them.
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
        var scripted = scripted(spec.pod().uid(), spec.name());
        return scripted == null ? SimulatedBehavior.runsForever() : scripted.process();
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
        var scripted = scripted(container.pod().uid(), container.name());
        boolean ready = scripted != null && scripted.ready();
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
        return ProbeOrHookResult.success("");
    }
}
