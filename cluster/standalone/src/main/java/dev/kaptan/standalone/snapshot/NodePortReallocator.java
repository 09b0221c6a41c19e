package dev.kaptan.standalone.snapshot;

import dev.kaptan.api.engine.rest.service.ServiceAllocator.NodePortRange;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.standalone.store.StoredObjects;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Gives a clone's Services other node ports, because all clusters of a host share them. A port that
 * a user has chosen stays, because it has a field manager.
 */
final class NodePortReallocator {

    private static final String PORT = "nodePort";
    private static final String HEALTH_PORT = "healthCheckNodePort";
    private static final String SERVICES = "services/specs/";

    private NodePortReallocator() {}

    static void reallocate(StoredObjects objects, RandomGenerator random) {
        var used = new HashSet<Integer>();
        for (var entry : objects.under(SERVICES)) {
            var service = objects.read(entry);
            if (service != null) {
                used.add(service.path("spec").path(HEALTH_PORT).asInt(0));
                service.path("spec").findValues(PORT).forEach(port -> used.add(port.asInt(0)));
            }
        }
        var free =
                new ArrayList<>(
                        IntStream.rangeClosed(
                                        NodePortRange.DEFAULT.first(), NodePortRange.DEFAULT.last())
                                .boxed()
                                .toList());
        free.removeAll(used);
        Collections.shuffle(free, random);
        var remaining = new ArrayDeque<>(free);
        objects.edit(SERVICES, service -> reallocate(service, remaining));
        objects.delete("ranges/servicenodeports/"); // the API server records the Services' new ones
    }

    private static void reallocate(JsonNode service, Deque<Integer> free) {
        var managers = service.path("metadata").path("managedFields");
        if (managers.findValue("f:" + HEALTH_PORT) == null) {
            replace(service.path("spec"), HEALTH_PORT, free);
        }
        for (var port : service.path("spec").path("ports")) {
            var key =
                    "k:{\"port\":%d,\"protocol\":\"%s\"}"
                            .formatted(port.path("port").asInt(0), Json.text(port, "protocol"));
            if (managers.findValues(key).stream().noneMatch(fields -> fields.has("f:" + PORT))) {
                replace(port, PORT, free);
            }
        }
    }

    private static void replace(JsonNode parent, String field, Deque<Integer> free) {
        if (parent.path(field).asInt(0) != 0 && !free.isEmpty()) {
            ((ObjectNode) parent).put(field, free.remove());
        }
    }
}
