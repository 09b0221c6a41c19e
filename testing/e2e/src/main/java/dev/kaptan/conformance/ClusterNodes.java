package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Reads and labels the cluster's nodes, which all tests share. */
final class ClusterNodes {

    private ClusterNodes() {}

    /** Returns the names of the ready nodes that accept Pods without tolerations. */
    static SortedSet<String> schedulable(ClusterFixture cluster) {
        var names = new TreeSet<String>();
        for (JsonNode node : cluster.get("/api/v1/nodes").ok().path("items")) {
            boolean refuses =
                    JsonTrees.items(node.at("/spec/taints")).stream()
                            .anyMatch(taint ->
                                    !taint.path("effect").asString().equals("PreferNoSchedule"));
            if (!refuses && PodFixtures.isReady(node)) {
                names.add(PodFixtures.name(node));
            }
        }
        return names;
    }

    /** Returns the IPv4 addresses of the schedulable nodes. */
    static List<String> addresses(ClusterFixture cluster) {
        return schedulable(cluster).stream()
                .flatMap(node -> addresses(cluster, node).stream())
                .toList();
    }

    static List<String> addresses(ClusterFixture cluster, String node) {
        return JsonTrees.items(cluster.get("/api/v1/nodes/" + node).ok().at("/status/addresses"))
                .stream()
                .filter(each -> each.path("type").asString().matches("InternalIP|ExternalIP"))
                .map(each -> each.path("address").asString())
                .filter(address -> !address.contains(":"))
                .toList();
    }

    /** Sets a node label. {@code value} is JSON: a quoted string, or "null" to remove the label. */
    static void label(ClusterFixture cluster, String node, String label, String value) {
        cluster.patch(
                        "/api/v1/nodes/" + node,
                        "{\"metadata\": {\"labels\": {\"%s\": %s}}}".formatted(label, value))
                .ok();
    }
}
