package dev.kaptan.api.model.table;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Computes the Table cells of Services, Endpoints and EndpointSlices. */
final class ServiceCells {

    private static final int MAX_SHOWN = 3;
    private static final String UNSET = "<unset>";

    static final Map<String, CellFunction> ALL =
            Map.of(
                    "serviceClusterIp",
                    CellFunction.text(ServiceCells::clusterIp),
                    "serviceExternalIp",
                    CellFunction.text(ServiceCells::externalIp),
                    "servicePorts",
                    CellFunction.text(ServiceCells::ports),
                    "serviceSelector",
                    CellFunction.text(
                            service -> WorkloadCells.labels(Json.at(service, "spec", "selector"))),
                    "endpoints",
                    CellFunction.text(ServiceCells::endpoints),
                    "slicePorts",
                    CellFunction.text(ServiceCells::slicePorts),
                    "sliceEndpoints",
                    CellFunction.text(ServiceCells::sliceEndpoints));

    private ServiceCells() {}

    private static String clusterIp(ObjectNode service) {
        String first = Json.at(service, "spec", "clusterIPs").path(0).asString("");
        return CellFunction.orElse(
                CellFunction.orElse(first, Json.text(service, "spec", "clusterIP")),
                CellFunction.NONE);
    }

    private static String externalIp(ObjectNode service) {
        List<String> addresses = new ArrayList<>();
        String type = Json.text(service, "spec", "type");
        if (type.equals("ExternalName")) {
            return Json.text(service, "spec", "externalName");
        }
        boolean balanced = type.equals("LoadBalancer");
        if (balanced) {
            for (ObjectNode ingress :
                    Json.objectsAt(service, "status", "loadBalancer", "ingress")) {
                String address = ingress.path("ip").asString("");
                List<String> ports = publishedPorts(ingress);
                if (Json.objectsAt(service, "spec", "ports").stream()
                        .map(port -> port.path("port").asString(""))
                        .toList()
                        .containsAll(ports)) {
                    addresses.add(
                            CellFunction.orElse(address, ingress.path("hostname").asString("")));
                } else {
                    ports.forEach(port -> addresses.add(hostPort(address, port)));
                }
            }
        }
        Json.at(service, "spec", "externalIPs").forEach(ip -> addresses.add(ip.asString("")));
        return CellFunction.orElse(
                String.join(",", addresses), balanced ? "<pending>" : CellFunction.NONE);
    }

    /**
     * Returns the ports of a load balancer on the host's loopback, which differ from the Service's
     * in a cluster without root (ADR 134). Upstream's tables never show those of the status.
     */
    static List<String> publishedPorts(ObjectNode ingress) {
        return Json.text(ingress, "ip").startsWith("127.")
                ? texts(ingress, "ports", "port")
                : List.of();
    }

    private static String ports(ObjectNode service) {
        String ports =
                Json.objectsAt(service, "spec", "ports").stream()
                        .map(ServiceCells::port)
                        .collect(Collectors.joining(","));
        return CellFunction.orElse(ports, CellFunction.NONE);
    }

    private static String port(ObjectNode port) {
        long nodePort = port.path("nodePort").asLong(0);
        String node = nodePort > 0 ? ":" + nodePort : "";
        return port.path("port").asLong(0) + node + "/" + port.path("protocol").asString("");
    }

    private static String endpoints(ObjectNode endpoints) {
        List<String> all = new ArrayList<>();
        for (ObjectNode subset : Json.objectsAt(endpoints, "subsets")) {
            List<String> addresses = texts(subset, "addresses", "ip");
            List<String> ports = texts(subset, "ports", "port");
            if (ports.isEmpty()) {
                all.addAll(addresses);
            }
            ports.forEach(port -> addresses.forEach(ip -> all.add(hostPort(ip, port))));
        }
        return shortened(all, endpoints.path("subsets").isEmpty() ? CellFunction.NONE : "");
    }

    private static List<String> texts(ObjectNode object, String list, String field) {
        return object.path(list).valueStream().map(each -> each.path(field).asString("")).toList();
    }

    private static String hostPort(String ip, String port) {
        return ip.contains(":") ? "[" + ip + "]:" + port : ip + ":" + port;
    }

    private static String slicePorts(ObjectNode slice) {
        return shortened(
                slice.path("ports").valueStream().map(ServiceCells::slicePort).toList(), UNSET);
    }

    private static String slicePort(JsonNode port) {
        String name = port.path("name").asString("");
        return port.path("port").asString(CellFunction.orElse(name, "*"));
    }

    private static String sliceEndpoints(ObjectNode slice) {
        List<String> addresses =
                slice.path("endpoints")
                        .valueStream()
                        .flatMap(endpoint -> endpoint.path("addresses").valueStream())
                        .map(address -> address.asString(""))
                        .toList();
        return shortened(addresses, UNSET);
    }

    /** Joins the first three values and appends the number of omitted ones. */
    private static String shortened(List<String> all, String none) {
        if (all.size() <= MAX_SHOWN) {
            return CellFunction.orElse(String.join(",", all), none);
        }
        return String.join(",", all.subList(0, MAX_SHOWN))
                + " + "
                + (all.size() - MAX_SHOWN)
                + " more...";
    }
}
