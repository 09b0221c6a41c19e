package dev.kaptan.api.model.table;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Computes the Table cells of Ingresses, NetworkPolicies and IPAddresses. */
final class NetworkCells {

    private static final int HOSTS_SHOWN = 3;
    private static final int MAX_ADDRESS_LENGTH = 16;

    static final Map<String, CellFunction> ALL =
            Map.of(
                    "ingressHosts",
                    CellFunction.text(NetworkCells::hosts),
                    "ingressAddress",
                    CellFunction.text(NetworkCells::address),
                    "ingressPorts",
                    CellFunction.text(NetworkCells::ports),
                    "ingressClassParameters",
                    CellFunction.text(NetworkCells::parameters),
                    "networkPolicyPods",
                    CellFunction.text(policy ->
                            WorkloadCells.expressions(Json.at(policy, "spec", "podSelector"))),
                    "serviceCidrs",
                    CellFunction.text(range ->
                            Json.at(range, "spec", "cidrs")
                                    .valueStream()
                                    .map(cidr -> cidr.asString(""))
                                    .collect(Collectors.joining(","))),
                    "addressParent",
                    CellFunction.text(NetworkCells::parent));

    private NetworkCells() {}

    private static String ports(ObjectNode ingress) {
        List<String> ports =
                Json.objectsAt(ingress, "status", "loadBalancer", "ingress").stream()
                        .map(ServiceCells::publishedPorts)
                        .filter(published -> published.size() == 2)
                        .findFirst()
                        .orElse(List.of("80", "443"));
        return Json.at(ingress, "spec", "tls").isEmpty()
                ? ports.getFirst()
                : String.join(", ", ports);
    }

    private static String hosts(ObjectNode ingress) {
        List<ObjectNode> rules = Json.objectsAt(ingress, "spec", "rules");
        String hosts =
                rules.stream()
                        .map(rule -> rule.path("host").asString(""))
                        .filter(host -> !host.isEmpty())
                        .limit(HOSTS_SHOWN)
                        .collect(Collectors.joining(","));
        boolean more = !hosts.isEmpty() && rules.size() > HOSTS_SHOWN;
        return more
                ? hosts + " + " + (rules.size() - HOSTS_SHOWN) + " more..."
                : CellFunction.orElse(hosts, "*");
    }

    private static String address(ObjectNode ingress) {
        String address =
                Json.objectsAt(ingress, "status", "loadBalancer", "ingress").stream()
                        .map(point ->
                                CellFunction.orElse(
                                        point.path("ip").asString(""),
                                        point.path("hostname").asString("")))
                        .filter(point -> !point.isEmpty())
                        .sorted()
                        .distinct()
                        .collect(Collectors.joining(","));
        return address.length() > MAX_ADDRESS_LENGTH
                ? address.substring(0, MAX_ADDRESS_LENGTH - 3) + "..."
                : address;
    }

    private static String parameters(ObjectNode ingressClass) {
        JsonNode parameters = Json.at(ingressClass, "spec", "parameters");
        if (parameters.isMissingNode()) {
            return CellFunction.NONE;
        }
        String group = parameters.path("apiGroup").asString("");
        return parameters.path("kind").asString("")
                + (group.isEmpty() ? "" : "." + group)
                + "/"
                + parameters.path("name").asString("");
    }

    /**
     * Formats the parent reference as {@code services/default/web}, including the group unless it
     * is the core group.
     */
    private static String parent(ObjectNode address) {
        JsonNode parent = Json.at(address, "spec", "parentRef");
        String group = Json.text(parent, "group");
        String namespace = Json.text(parent, "namespace");
        return Json.text(parent, "resource")
                + (group.isEmpty() ? "" : "." + group)
                + "/"
                + (namespace.isEmpty() ? "" : namespace + "/")
                + Json.text(parent, "name");
    }
}
