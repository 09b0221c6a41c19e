package dev.kaptan.api.engine.bootstrap;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.net.IpFamily;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The {@code kubernetes} Service and its endpoints, through which Pods reach the API servers.
 *
 * @param addresses the addresses of all servers, which share a port
 */
record KubernetesService(String clusterIp, List<String> addresses, int port) {

    private static final String NAME = "kubernetes";

    ObjectNode service() {
        ObjectNode service = object("v1", "Service");
        label(service, "component", "apiserver");
        label(service, "provider", "kubernetes");
        ObjectNode spec = service.putObject("spec");
        spec.put("type", "ClusterIP").put("clusterIP", clusterIp).put("sessionAffinity", "None");
        spec.putArray("clusterIPs").add(clusterIp);
        spec.putArray("ipFamilies").add(IpFamily.of(clusterIp).toString());
        spec.put("ipFamilyPolicy", "SingleStack");
        spec.putArray("ports")
                .addObject()
                .put("name", "https")
                .put("protocol", "TCP")
                .put("port", 443)
                .put("targetPort", port);
        return service;
    }

    ObjectNode endpoints() {
        ObjectNode endpoints = object("v1", "Endpoints");
        label(endpoints, "endpointslice.kubernetes.io/skip-mirror", "true");
        ObjectNode subset = endpoints.putArray("subsets").addObject();
        var all = subset.putArray("addresses");
        addresses.forEach(address -> all.addObject().put("ip", address));
        port(subset.putArray("ports").addObject());
        return endpoints;
    }

    ObjectNode endpointSlice() {
        ObjectNode slice = object("discovery.k8s.io/v1", "EndpointSlice");
        label(slice, "kubernetes.io/service-name", NAME);
        slice.put("addressType", IpFamily.of(addresses.getFirst()).toString());
        var endpoints = slice.putArray("endpoints");
        for (var address : addresses) {
            ObjectNode endpoint = endpoints.addObject();
            endpoint.putArray("addresses").add(address);
            endpoint.putObject("conditions").put("ready", true);
        }
        port(slice.putArray("ports").addObject());
        return slice;
    }

    private void port(ObjectNode entry) {
        entry.put("name", "https").put("port", port).put("protocol", "TCP");
    }

    private static ObjectNode object(String apiVersion, String kind) {
        ObjectNode object = Json.object();
        object.put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata").put("name", NAME).put("namespace", "default");
        return object;
    }

    private static void label(ObjectNode object, String key, String value) {
        Json.ensureObject(object, "metadata", "labels").put(key, value);
    }

    /** Updates the {@code existing} Endpoints in place with the current addresses. */
    static ObjectNode withSubsets(ObjectNode existing, ObjectNode desired) {
        existing.set("subsets", desired.path("subsets").deepCopy());
        return existing;
    }

    /** Updates the {@code existing} EndpointSlice in place with the current addresses. */
    static ObjectNode withEndpoints(ObjectNode existing, ObjectNode desired) {
        existing.set("endpoints", desired.path("endpoints").deepCopy());
        existing.set("ports", desired.path("ports").deepCopy());
        return existing;
    }
}
