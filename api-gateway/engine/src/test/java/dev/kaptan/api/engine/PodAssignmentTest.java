package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a Pod gains and loses when it is assigned to a Node. */
class PodAssignmentTest {

    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final String POD =
            """
            {"metadata": {"name": "p", "labels": {"topology.kubernetes.io/zone": "own"}},
             "spec": {"nodeName": "%s", "containers": [{"name": "c", "image": "i"}]}}
            """;
    private static final String COPIED =
            "{\"topology.kubernetes.io/zone\":\"z\",\"topology.kubernetes.io/region\":\"r\"}";
    private static final String OWN = "{\"topology.kubernetes.io/zone\":\"own\"}";

    private static TestServer withNode(KubernetesRelease release) {
        var server = new TestServer(release);
        server.post(
                "/api/v1/namespaces/default/serviceaccounts",
                "{\"metadata\": {\"name\": \"default\"}}");
        server.post(
                "/api/v1/nodes",
                """
                {"metadata": {"name": "n", "labels": {"topology.kubernetes.io/zone": "z",
                  "topology.kubernetes.io/region": "r", "topology.kubernetes.io/rack": "k"}}}
                """);
        return server;
    }

    @ParameterizedTest
    @CsvSource({"1.34, false", "1.35, true"})
    void aBindingCopiesTheTopologyAndEndsTheNomination(String release, boolean enabled) {
        try (var server = withNode(KubernetesRelease.parse(release))) {
            server.post(PODS, POD.formatted(""));
            server.merge(PODS + "/p/status", "{\"status\": {\"nominatedNodeName\": \"n\"}}");

            server.post(
                    PODS + "/p/binding",
                    "{\"metadata\": {\"name\": \"p\"}, \"target\": {\"kind\": \"Node\", \"name\":"
                            + " \"n\"}}");

            var pod = server.get(PODS + "/p");
            assertThat(pod.at("/metadata/labels")).isEqualTo(Json.parse(enabled ? COPIED : OWN));
            assertThat(Json.text(pod, "status", "nominatedNodeName")).isEqualTo(enabled ? "" : "n");
        }
    }

    @Test
    void aBindingNeedsAValidNodeNameSince137() {
        var binding = "{\"metadata\": {\"name\": \"p\"}, \"target\": {\"name\": \"In valid!\"}}";
        try (var older = withNode(KubernetesRelease.V1_36);
                var newer = withNode(KubernetesRelease.V1_37)) {
            older.post(PODS, POD.formatted(""));
            newer.post(PODS, POD.formatted(""));

            older.post(PODS + "/p/binding", binding);

            assertThat(Json.text(older.get(PODS + "/p"), "spec", "nodeName"))
                    .isEqualTo("In valid!");
            assertThat(newer.failure(TestServer.call("POST", PODS + "/p/binding", binding)))
                    .hasMessageContaining("target.name: Invalid value");
        }
    }

    @Test
    void aPodThatNamesItsNodeGetsTheTopologyIfTheNodeExists() {
        try (var server = withNode(KubernetesRelease.DEFAULT)) {
            assertThat(server.post(PODS + "?dryRun=All", POD.formatted("n")).at("/metadata/labels"))
                    .isEqualTo(Json.parse(COPIED));
            assertThat(server.post(PODS, POD.formatted("absent")).at("/metadata/labels"))
                    .isEqualTo(Json.parse(OWN));
        }
    }
}
