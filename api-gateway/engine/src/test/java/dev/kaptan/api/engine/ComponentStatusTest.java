package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Tests {@code kubectl get componentstatuses}. */
class ComponentStatusTest {

    private static final String PATH = "/api/v1/componentstatuses";

    private final TestServer cluster = new TestServer();

    @AfterEach
    void close() {
        cluster.close();
    }

    private List<String> names(String query) {
        return Json.objectsAt(cluster.get(PATH + query), "items").stream()
                .map(each -> Json.text(each, "metadata", "name"))
                .toList();
    }

    private static ObjectNode condition(ObjectNode component) {
        return Json.objectsAt(component, "conditions").getFirst();
    }

    @Test
    void reportsTheHealthOfEachComponent() {
        assertThat(names("")).containsExactly("controller-manager", "etcd-0", "scheduler");
        assertThat(names("?fieldSelector=metadata.name=scheduler")).containsExactly("scheduler");
        assertThat(names("?labelSelector=a")).isEmpty();
        assertThat(condition(cluster.get(PATH + "/etcd-0")).toString())
                .isEqualTo("{\"type\":\"Healthy\",\"status\":\"True\",\"message\":\"ok\"}");
        assertThat(Json.text(condition(cluster.get(PATH + "/controller-manager")), "status"))
                .isEqualTo("False");
    }
}
