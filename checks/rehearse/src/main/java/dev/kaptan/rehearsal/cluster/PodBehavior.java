package dev.kaptan.rehearsal.cluster;

import dev.kaptan.agent.simulated.PodScript;
import dev.kaptan.agent.simulated.ScriptedBehavior;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.rehearsal.judge.ClusterState;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import io.fabric8.kubernetes.api.model.Pod;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What the containers of a rehearsal do. On a real cluster, Helm and kubectl have written all
 * objects long before the first new Pod is ready. Here, new Pods wait for that. Thread-safe.
 */
final class PodBehavior implements PodScript {

    private final Set<String> released = ConcurrentHashMap.newKeySet();
    private volatile boolean delaying;

    /** Sets whether the Pods that start from now on stay unready. The nodes must then sync. */
    void delayReadiness(boolean delay) {
        delaying = delay;
    }

    @Override
    public ScriptedBehavior of(Pod pod, PodContainer container) {
        var standard = ScriptedBehavior.unscripted(pod, container);
        var uid = pod.getMetadata().getUid();
        if (!delaying) {
            released.add(uid);
        }
        boolean completes =
                container.role() == PodContainer.ContainerRole.MAIN
                        && ClusterState.HOOKS.stream()
                                .anyMatch(pod.getMetadata().getAnnotations()::containsKey)
                        && !"Always".equals(pod.getSpec().getRestartPolicy());
        return new ScriptedBehavior(
                completes ? SimulatedBehavior.exits(0, Duration.ZERO) : standard.process(),
                standard.ready() && released.contains(uid),
                null,
                null);
    }
}
