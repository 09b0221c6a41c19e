package dev.kaptan.standalone.snapshot;

import dev.kaptan.api.engine.rest.service.ServiceAllocator.NodePortRange;
import dev.kaptan.standalone.store.StoredObjects;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Gives a clone's Services other node ports, because all clusters of a host share them. A port that
 * a user has chosen stays, because it has a field manager.
 */
final class NodePortReallocator {

    private static final List<String> FIELDS = List.of("nodePort", "healthCheckNodePort");
    private static final String SERVICES = "services/specs/";

    private NodePortReallocator() {}

    static void reallocate(StoredObjects objects, RandomGenerator random) {
        var used = new HashSet<Integer>();
        objects.edit(
                SERVICES,
                service ->
                        FIELDS.forEach(field ->
                                service.path("spec")
                                        .findValues(field)
                                        .forEach(port -> used.add(port.asInt(0)))));
        var free =
                new ArrayList<>(
                        IntStream.rangeClosed(
                                        NodePortRange.DEFAULT.first(), NodePortRange.DEFAULT.last())
                                .boxed()
                                .toList());
        free.removeAll(used);
        Collections.shuffle(free, random);
        var remaining = new ArrayDeque<>(free);
        objects.edit(
                SERVICES,
                service -> FIELDS.forEach(field -> reallocate(service, field, remaining)));
        objects.delete("ranges/servicenodeports/"); // the API server records the Services' new ones
    }

    private static void reallocate(JsonNode service, String field, Deque<Integer> free) {
        if (service.path("metadata").path("managedFields").findValue("f:" + field) != null) {
            return;
        }
        for (var parent : service.path("spec").findParents(field)) {
            if (parent.path(field).asInt(0) != 0 && !free.isEmpty()) {
                ((ObjectNode) parent).put(field, free.remove());
            }
        }
    }
}
