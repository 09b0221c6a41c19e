package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** The nodes of the cluster, which all tests share. */
final class Nodes {

    private Nodes() {}

    /** Names of those that are ready and take Pods without tolerations. */
    static SortedSet<String> open(Cluster cluster) {
        var names = new TreeSet<String>();
        for (JsonNode node : cluster.get("/api/v1/nodes").ok().path("items")) {
            boolean refuses =
                    Json.items(node.at("/spec/taints")).stream()
                            .anyMatch(taint ->
                                    !taint.path("effect").asString().equals("PreferNoSchedule"));
            if (!refuses && Pods.isReady(node)) {
                names.add(Pods.name(node));
            }
        }
        return names;
    }

    /** Where Pods and other machines reach the nodes, without IPv6. */
    static List<String> addresses(Cluster cluster) {
        return open(cluster).stream().flatMap(node -> addresses(cluster, node).stream()).toList();
    }

    static List<String> addresses(Cluster cluster, String node) {
        return Json.items(cluster.get("/api/v1/nodes/" + node).ok().at("/status/addresses"))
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
    static void label(Cluster cluster, String node, String label, String value) {
        cluster.patch(
                        "/api/v1/nodes/" + node,
                        "{\"metadata\": {\"labels\": {\"%s\": %s}}}".formatted(label, value))
                .ok();
    }
}
