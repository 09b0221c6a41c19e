package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

/** Tests a claim's data source in both of the fields that drivers read. */
class ClaimSourcesTest {

    private static final String PATH = "/api/v1/namespaces/default/persistentvolumeclaims";
    private static final String SNAPSHOT =
            "{\"apiGroup\":\"snapshot.storage.k8s.io\",\"kind\":\"VolumeSnapshot\",\"name\":\"one\"}";

    private final TestServer cluster = new TestServer();

    @AfterEach
    void close() {
        cluster.close();
    }

    private static String claim(String source) {
        return """
        {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"},
         "spec": {"accessModes": ["ReadWriteOnce"],
                  "resources": {"requests": {"storage": "1Gi"}}, %s}}
        """
                .formatted(source);
    }

    @Test
    void aSnapshotIsNamedInBothFields() {
        ObjectNode created = cluster.post(PATH, claim("\"dataSourceRef\": " + SNAPSHOT));
        assertThat(Json.at(created, "spec", "dataSource").toString()).isEqualTo(SNAPSHOT);
        ObjectNode sentAgain = created.deepCopy();
        ((ObjectNode) sentAgain.path("spec")).remove("dataSource");
        assertThat(cluster.put(PATH + "/data", sentAgain).path("spec"))
                .isEqualTo(created.path("spec"));
        ((ObjectNode) Json.at(sentAgain, "spec", "dataSourceRef")).put("name", "two");
        var rejection = cluster.failure(call("PUT", PATH + "/data", sentAgain.toString()));
        assertThat(rejection.getMessage()).contains("spec is immutable after creation");
    }

    @Test
    void theLegacyFieldAllowsOnlyClaimsAndSnapshots() {
        ObjectNode created =
                cluster.post(
                        PATH,
                        claim(
                                "\"dataSource\":"
                                        + " {\"apiGroup\":\"a.b\",\"kind\":\"C\",\"name\":\"d\"}"));
        assertThat(created.path("spec").has("dataSource")).isFalse();

        ObjectNode sentAgain = created.deepCopy();
        Json.ensureObject(sentAgain, "spec", "dataSource")
                .put("apiGroup", "a.b")
                .put("kind", "C")
                .put("name", "d");
        assertThat(
                        cluster.put(PATH + "/" + Json.text(created, "metadata", "name"), sentAgain)
                                .path("spec"))
                .isEqualTo(created.path("spec"));
    }
}
