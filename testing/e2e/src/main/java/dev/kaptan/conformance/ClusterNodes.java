package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** The nodes of the cluster, which all tests share. */
final class ClusterNodes {

    private ClusterNodes() {}

    /** Names of those that are ready and take Pods without tolerations. */
    static SortedSet<String> open(ClusterFixture cluster) {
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

    /** Where Pods and other machines reach the nodes, without IPv6. */
    static List<String> addresses(ClusterFixture cluster) {
        return open(cluster).stream().flatMap(node -> addresses(cluster, node).stream()).toList();
    }

    static List<String> addresses(ClusterFixture cluster, String node) {
        return JsonTrees.items(cluster.get("/api/v1/nodes/" + node).ok().at("/status/addresses"))
                .stream()
                .filter(each -> each.path("type").asString().matches("InternalIP|ExternalIP"))
                .map(each -> each.path("address").asString())
                .filter(address -> !address.contains(":"))
                .toList();
    }

    /**
     * Sets a label of a node.
     *
     * @param value in JSON; null removes the label
     */
    static void label(ClusterFixture cluster, String node, String label, String value) {
        cluster.patch(
                        "/api/v1/nodes/" + node,
                        "{\"metadata\": {\"labels\": {\"%s\": %s}}}".formatted(label, value))
                .ok();
    }
}
