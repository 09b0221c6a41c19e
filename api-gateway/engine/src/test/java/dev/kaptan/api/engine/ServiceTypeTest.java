package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Verifies that a Service's type can be changed, and changed back, by setting only that field. */
class ServiceTypeTest {

    private static final String SERVICES = "/api/v1/namespaces/default/services";
    private static final List<String> TYPES =
            List.of("ClusterIP", "NodePort", "LoadBalancer", "ExternalName");

    private final TestServer cluster = new TestServer();

    @AfterEach
    void close() {
        cluster.close();
    }

    static Stream<Arguments> changes() {
        return TYPES.stream()
                .flatMap(from -> TYPES.stream().map(to -> Arguments.of(from, to)))
                .filter(change -> !change.get()[0].equals(change.get()[1]));
    }

    private ObjectNode create(String name, String type, String more) {
        return cluster.post(
                SERVICES,
                """
                {"metadata": {"name": "%s"}, "spec": {"type": "%s", "externalName": "x.example",
                  %s "ports": [{"port": 80}]}}
                """
                        .formatted(name, type, more));
    }

    private ObjectNode change(String type) {
        return cluster.merge(SERVICES + "/a", "{\"spec\":{\"type\":\"" + type + "\"}}");
    }

    @ParameterizedTest
    @MethodSource("changes")
    void everyTypeChangeDropsTheFieldsOfTheOldType(String from, String to) {
        create("a", from, "");
        var fresh = create("b", to, "");
        assertThat(fields(change(to))).isEqualTo(fields(fresh));
        assertThat(fields(change(from))).isEqualTo(fields(create("c", from, "")));
    }

    /**
     * Returns the spec's fields except the internal traffic policy, which upstream keeps even where
     * it has no effect.
     */
    private static Set<String> fields(ObjectNode service) {
        var fields = new TreeSet<>(service.path("spec").propertyNames());
        Json.objectsAt(service, "spec", "ports")
                .forEach(port -> fields.addAll(port.propertyNames()));
        fields.remove("internalTrafficPolicy");
        return fields;
    }

    @Test
    void releasesTheAllocationsOfTheOldType() {
        var local = create("a", "LoadBalancer", "\"externalTrafficPolicy\": \"Local\",");
        change("ExternalName");
        var spec = (ObjectNode) local.path("spec");
        local.putObject("metadata").put("name", "b");
        assertThat(cluster.post(SERVICES, local.toString()).path("spec")).isEqualTo(spec);
    }

    @Test
    void rejectsAPortSetInTheSameUpdate() {
        create("a", "NodePort", "");
        var patch =
                call(
                                "PATCH",
                                SERVICES + "/a",
                                "{\"spec\":{\"type\":\"ClusterIP\",\"ports\":"
                                        + "[{\"port\":80,\"nodePort\":30123}]}}")
                        .typed("application/merge-patch+json");
        assertThat(cluster.failure(patch).getMessage())
                .contains("may not be used when `type` is 'ClusterIP'");
    }
}
