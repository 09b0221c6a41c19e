package dev.kaptan.rehearsal.cluster;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.rehearsal.judge.ClusterState;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.judge.Observation;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Connects to the endpoints of Services from their node, which no NetworkPolicy keeps out. */
final class ServiceConnections {

    private static final int CONNECT_MILLIS = 1_000;

    private ServiceConnections() {}

    /** Returns the {@link Observation#connections}. It contacts nothing but the cluster's Pods. */
    static Map<Observation.Port, Boolean> of(ClusterState state, List<ObjectNode> slices) {
        var pods =
                state.ofKind("Pod").stream()
                        .filter(each ->
                                ClusterState.isActive(each)
                                        && ClusterState.hasCondition(each, "Ready"))
                        .map(each -> Json.text(each, "status", "podIP"))
                        .collect(Collectors.toSet());
        var results = new HashMap<Observation.Port, Boolean>();
        for (var slice : slices) {
            var ref =
                    ObjectRef.of(slice)
                            .sibling(
                                    "Service",
                                    Json.text(
                                            slice,
                                            "metadata",
                                            "labels",
                                            "kubernetes.io/service-name"));
            var service = state.get(ref);
            var addresses =
                    slice.path("endpoints")
                            .valueStream()
                            .flatMap(each -> Json.strings(each.path("addresses")).stream())
                            .filter(pods::contains)
                            .toList();
            if (service == null || addresses.isEmpty()) {
                continue;
            }
            for (var port : Json.at(service, "spec", "ports")) {
                for (int target : targetsOf(port, slice)) {
                    results.merge(
                            new Observation.Port(ref, port.path("port").asInt()),
                            addresses.stream().anyMatch(each -> accepts(each, target)),
                            Boolean::logicalOr);
                }
            }
        }
        return results;
    }

    private static List<Integer> targetsOf(JsonNode port, JsonNode slice) {
        return slice.path("ports")
                .valueStream()
                .filter(each ->
                        Json.text(each, "name").equals(Json.text(port, "name"))
                                && Json.text(each, "protocol").equals("TCP")
                                && each.hasNonNull("port"))
                .map(each -> each.path("port").asInt())
                .toList();
    }

    private static boolean accepts(String address, int port) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), CONNECT_MILLIS);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }
}
