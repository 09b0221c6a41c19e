package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;

class ServiceRangeTest {

    private static final String PATH = "/apis/networking.k8s.io/v1/servicecidrs/kubernetes";

    @Test
    void everyClusterHasADefaultServiceCidr() {
        var first = new TestServer();
        ObjectNode range = first.get(PATH);
        assertThat(Json.at(range, "spec", "cidrs").toString()).isEqualTo("[\"10.96.0.0/16\"]");
        ObjectNode condition = Json.objectsAt(range, "status", "conditions").getFirst();
        assertThat(Json.text(condition, "type") + Json.text(condition, "status"))
                .isEqualTo("ReadyTrue");
        first.server.close();
        try (var second = new TestServer(Clock.systemUTC(), first.store)) {
            assertThat(second.get(PATH)).as("after a restart").isEqualTo(range);
        }
    }
}
