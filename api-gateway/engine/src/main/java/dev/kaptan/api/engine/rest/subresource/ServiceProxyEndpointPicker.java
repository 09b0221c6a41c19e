package dev.kaptan.api.engine.rest.subresource;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Picks a Pod behind a Service for proxying. Only Pod IPs are accepted, because users can write
 * arbitrary Endpoints.
 */
final class ServiceProxyEndpointPicker {

    private final ServedResources resources;

    ServiceProxyEndpointPicker(ServedResources resources) {
        this.resources = resources;
    }

    record Endpoint(String address, int port) {}

    /**
     * Returns a random endpoint of the Service's requested port.
     *
     * @param id the proxy target as the client wrote it, for error messages
     * @throws ApiException ServiceUnavailable if the port does not exist or has no endpoints
     */
    Endpoint choose(ObjectNode service, SchemeNamePort requested, String id) {
        String name = portName(service, requested);
        List<Endpoint> found = new ArrayList<>();
        ServedResource endpoints = resources.require("", "v1", "endpoints");
        String namespace = Json.text(service, "metadata", "namespace");
        StoredObject stored = endpoints.read(endpoints.key(namespace, requested.name()));
        List<ObjectNode> subsets =
                stored == null ? List.of() : Json.objectsAt(stored.object(), "subsets");
        if (subsets.isEmpty()) {
            throw ApiException.serviceUnavailable(
                    "no endpoints available for service \"%s\"".formatted(requested.name()));
        }
        for (ObjectNode subset : subsets) {
            for (ObjectNode port : Json.objectsAt(subset, "ports")) {
                if (Json.text(port, "name").equals(name)) {
                    addPods(subset, port.path("port").asInt(0), namespace, found);
                }
            }
        }
        if (found.isEmpty()) {
            throw ApiException.serviceUnavailable(
                    "no endpoints available for service \"%s\"".formatted(id));
        }
        return found.get(ThreadLocalRandom.current().nextInt(found.size()));
    }

    private static String portName(ObjectNode service, SchemeNamePort requested) {
        int number = requested.portNumber();
        if (number < 0) {
            return requested.port();
        }
        return Json.objectsAt(service, "spec", "ports").stream()
                .filter(port -> port.path("port").asInt(0) == number)
                .findFirst()
                .map(port -> Json.text(port, "name"))
                .orElseThrow(() ->
                        ApiException.serviceUnavailable(
                                "no service port %d found for service \"%s\""
                                        .formatted(number, requested.name())));
    }

    private void addPods(ObjectNode subset, int port, String namespace, List<Endpoint> found) {
        for (ObjectNode address : Json.objectsAt(subset, "addresses")) {
            String ip = Json.text(address, "ip");
            boolean here = Json.text(address, "targetRef", "namespace").equals(namespace);
            if (here && isPod(namespace, Json.text(address, "targetRef", "name"), ip)) {
                found.add(new Endpoint(ip, port));
            }
        }
    }

    private boolean isPod(String namespace, String name, String ip) {
        ServedResource pods = resources.require("", "v1", "pods");
        StoredObject pod = pods.read(pods.key(namespace, name));
        return pod != null
                && (Json.text(pod.object(), "status", "podIP").equals(ip)
                        || Json.objectsAt(pod.object(), "status", "podIPs").stream()
                                .anyMatch(each -> Json.text(each, "ip").equals(ip)));
    }
}
