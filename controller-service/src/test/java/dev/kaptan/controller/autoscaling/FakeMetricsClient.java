package dev.kaptan.controller.autoscaling;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The Pods and metrics of one step of an upstream test case. */
final class FakeMetricsClient implements MetricsClient {
    final List<Pod> pods = new ArrayList<>();
    private final Map<String, Map<String, Long>> uses = new HashMap<>();
    private final Map<String, Instant> measuredAt = new HashMap<>();
    private final Map<String, Object> step;
    private final Instant now;

    @SuppressWarnings("unchecked") // the test data has this structure
    FakeMetricsClient(Map<String, Object> step, Instant now) {
        this.step = step;
        this.now = now;
        var groups = (List<Map<String, Object>>) step.getOrDefault("pods", List.of());
        for (int group = 0; group < groups.size(); group++) {
            for (int i = 0; i < (Integer) groups.get(group).get("count"); i++) {
                add("p" + group + "-" + i, groups.get(group));
            }
        }
    }

    private void add(String name, Map<String, Object> group) {
        var pod =
                new PodBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withDeletionTimestamp(
                                group.containsKey("deleting") ? now.toString() : null)
                        .endMetadata()
                        .withNewSpec()
                        .endSpec()
                        .withNewStatus()
                        .withPhase((String) group.getOrDefault("phase", "Running"))
                        .withStartTime(ago(group, "startedSecondsAgo", 3600).toString())
                        .endStatus();
        var ready = (String) group.getOrDefault("ready", "True");
        if (!ready.equals("None")) {
            pod.editStatus()
                    .addNewCondition()
                    .withType("Ready")
                    .withStatus(ready)
                    .withLastTransitionTime(ago(group, "readyChangedSecondsAgo", 3600).toString())
                    .endCondition()
                    .endStatus();
        }
        container(pod, "a", group.get("request"));
        if (group.containsKey("secondContainerUses")) {
            container(pod, "b", group.get("secondContainerRequests"));
        }
        pods.add(pod.build());
        measuredAt.put(name, ago(group, "metricSecondsAgo", 15));
        use(name, "a", group.get("uses"));
        use(name, "b", group.get("secondContainerUses"));
    }

    private Instant ago(Map<String, Object> group, String field, int usual) {
        return now.minusSeconds((Integer) group.getOrDefault(field, usual));
    }

    private static void container(PodBuilder pod, String name, Object request) {
        var requests =
                request == null
                        ? Map.<String, Quantity>of()
                        : Map.of(
                                "cpu", new Quantity((String) request),
                                "memory", new Quantity((String) request));
        pod.editSpec()
                .addNewContainer()
                .withName(name)
                .withNewResources()
                .withRequests(requests)
                .endResources()
                .endContainer()
                .endSpec();
    }

    private void use(String pod, String container, Object amount) {
        if (amount != null) {
            uses.computeIfAbsent(pod, absent -> new HashMap<>())
                    .put(container, MilliQuantities.milli(new Quantity((String) amount)));
        }
    }

    private Map<String, PodMetric> samples(String container, String api) throws MetricException {
        var samples = new HashMap<String, PodMetric>();
        uses.forEach((pod, containers) ->
                samples.put(
                        pod,
                        new PodMetric(
                                container == null
                                        ? containers.values().stream()
                                                .mapToLong(Long::longValue)
                                                .sum()
                                        : containers.get(container),
                                measuredAt.get(pod),
                                Duration.ofSeconds(30))));
        if (samples.isEmpty()) {
            throw new MetricException("no metrics returned from " + api + " metrics API");
        }
        return samples;
    }

    @Override
    public Map<String, PodMetric> resourceMetric(
            String namespace, String selector, String resource, String container)
            throws MetricException {
        return samples(container, "resource");
    }

    @Override
    public Map<String, PodMetric> podsMetric(
            String namespace, String selector, String metric, LabelSelector which)
            throws MetricException {
        return samples(null, "custom");
    }

    @Override
    public long objectMetric(
            String namespace,
            CrossVersionObjectReference object,
            String metric,
            LabelSelector which)
            throws MetricException {
        var found = ((Map<?, ?>) step.getOrDefault("objectMetrics", Map.of())).get(metric);
        if (found == null) {
            throw new MetricException("no such object metric");
        }
        return MilliQuantities.milli(new Quantity((String) found));
    }

    @Override
    public List<Long> externalMetric(String namespace, String metric, LabelSelector which)
            throws MetricException {
        var found = ((Map<?, ?>) step.getOrDefault("externalMetrics", Map.of())).get(metric);
        if (found == null) {
            throw new MetricException("no metrics returned from external metrics API");
        }
        return ((List<?>) found)
                .stream().map(each -> MilliQuantities.milli(new Quantity((String) each))).toList();
    }
}
