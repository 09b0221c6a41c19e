package dev.kaptan.observation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Test;

class ComponentDemandTest {
    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";

    /** The escape hides the field from a search of the request, as protobuf does. */
    @Test
    void anOwnedObjectStartsTheGarbageCollector() {
        try (var cluster =
                new TestCluster(
                        clock -> InMemoryServerSettings.of(clock, 6443, true),
                        KaptanCluster.builder())) {
            cluster.enableComponents();

            cluster.gateway()
                    .send(
                            "POST",
                            CONFIG_MAPS,
                            "application/json",
                            """
                            {"metadata": {"name": "orphan", "owner\\u0052eferences": [
                              {"apiVersion": "v1", "kind": "ConfigMap", "name": "gone", "uid": "1"}]}}
                            """);

            Polling.await("the garbage collector")
                    .untilAsserted(() ->
                            assertThat(
                                            cluster.gateway()
                                                    .get(CONFIG_MAPS)
                                                    .findValuesAsString("name"))
                                    .doesNotContain("orphan"));
        }
    }
}
