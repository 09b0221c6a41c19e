package dev.kaptan.scheduler;

import dev.kaptan.scheduler.cache.SchedulerCache;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.reader.NodeReader;
import dev.kaptan.scheduler.reader.PodReader;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The cluster described by one test case recorded from upstream's scheduler. */
final class UpstreamCluster {

    private static final Map<String, Object> ALLOCATABLE =
            Map.of("cpu", "4", "memory", "8Gi", "pods", "110", "ephemeral-storage", "100Gi");

    final SchedulerCache state = new SchedulerCache();
    final CachedPod pod;

    UpstreamCluster(Map<String, Object> input) {
        part(input, "nodes")
                .forEach((name, node) -> state.putNode(NodeReader.read(node(name, map(node)))));
        part(input, "pods")
                .forEach((name, placed) -> {
                    var info = PodReader.read(pod(name, map(placed)));
                    state.assume(info, (String) map(placed).get("node"));
                });
        pod = PodReader.read(pod("new", part(input, "pod")));
    }

    @SuppressWarnings("unchecked") // JSON object keys are strings
    static Map<String, Object> map(Object json) {
        return json == null ? Map.of() : (Map<String, Object>) json;
    }

    static Map<String, Object> part(Map<String, Object> json, String name) {
        return map(json.get(name));
    }

    private static Node node(String name, Map<String, Object> given) {
        var labels = new HashMap<String, Object>(Map.of("kubernetes.io/hostname", name));
        labels.putAll(part(given, "labels"));
        var allocatable = new HashMap<>(ALLOCATABLE);
        allocatable.putAll(part(given, "allocatable"));
        var taints = new ArrayList<Object>();
        boolean cordoned = Boolean.TRUE.equals(given.get("unschedulable"));
        if (cordoned) {
            taints.add(Map.of("key", "node.kubernetes.io/unschedulable", "effect", "NoSchedule"));
        }
        taints.addAll((List<?>) given.getOrDefault("taints", List.of()));
        return UpstreamTable.as(
                Map.of(
                        "metadata", Map.of("name", name, "labels", labels),
                        "spec", Map.of("unschedulable", cordoned, "taints", taints),
                        "status",
                                Map.of(
                                        "allocatable", allocatable,
                                        "images", given.getOrDefault("images", List.of()),
                                        "conditions",
                                                List.of(
                                                        Map.of(
                                                                "type", "Ready", "status",
                                                                "True")))),
                Node.class);
    }

    private static Pod pod(String name, Map<String, Object> given) {
        var spec = new HashMap<>(part(given, "spec"));
        var container = new HashMap<String, Object>(Map.of("name", "c", "image", "i"));
        if (spec.get("containers") instanceof List<?> stated) {
            container.putAll(map(stated.getFirst()));
        }
        if (given.containsKey("requests")) {
            container.put("resources", Map.of("requests", given.get("requests")));
        }
        spec.put("containers", List.of(container));
        if (given.containsKey("priority")) {
            spec.put("priority", given.get("priority"));
        }
        return UpstreamTable.as(
                Map.of(
                        "metadata",
                        Map.of(
                                "name",
                                name,
                                "uid",
                                name,
                                "namespace",
                                given.getOrDefault("namespace", "default"),
                                "labels",
                                part(given, "labels")),
                        "spec",
                        spec),
                Pod.class);
    }
}
