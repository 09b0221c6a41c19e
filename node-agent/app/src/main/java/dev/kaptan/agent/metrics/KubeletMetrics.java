package dev.kaptan.agent.metrics;

import dev.kaptan.agent.api.NodePodSource;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.worker.RuntimePodCache;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

/** Registers the standard kubelet metrics that dashboards use. */
public final class KubeletMetrics implements MeterBinder {
    private final String node;
    private final NodePodSource pods;
    private final RuntimePodCache view;

    public KubeletMetrics(String node, NodePodSource pods, RuntimePodCache view) {
        this.node = node;
        this.pods = pods;
        this.view = view;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("kubelet.node.name", () -> 1)
                .tag("node", node)
                .description("The node's name; the value is always 1")
                .register(registry);
        Gauge.builder("kubelet.desired.pods", pods, p -> p.all().size())
                .description("Pods that the API has bound to this node")
                .register(registry);
        Gauge.builder("kubelet.running.pods", view, KubeletMetrics::runningPods)
                .description("Pods with a running sandbox or container")
                .register(registry);
        Gauge.builder("kubelet.running.containers", view, KubeletMetrics::runningContainers)
                .tag("container_state", "running")
                .description("Running containers")
                .register(registry);
        pods.handle(new TerminationMetrics(registry));
    }

    private static double runningPods(RuntimePodCache view) {
        return view.all().values().stream().filter(ObservedPod::runsAnything).count();
    }

    private static double runningContainers(RuntimePodCache view) {
        return view.all().values().stream().mapToInt(pod -> pod.running().size()).sum();
    }
}
