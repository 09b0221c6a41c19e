package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

/** Tests admission of PersistentVolumeClaims and PersistentVolumes. */
class ClaimAdmissionTest {
    private static final String CLAIMS = "/api/v1/namespaces/default/persistentvolumeclaims";
    private static final String CLASSES = "/apis/storage.k8s.io/v1/storageclasses";

    private final TestServer cluster = new TestServer();

    @AfterEach
    void close() {
        cluster.close();
    }

    private ObjectNode claim(String name, String spec) {
        return cluster.post(
                CLAIMS,
                "{\"metadata\":{\"name\":\"%s\"},\"spec\":{%s\"accessModes\":[\"ReadWriteOnce\"],\"resources\":{\"requests\":{\"storage\":\"1Gi\"}}}}"
                        .formatted(name, spec));
    }

    private void storageClass(String name, boolean standard, boolean grows) {
        cluster.post(
                CLASSES,
                "{\"metadata\":{\"name\":\"%s\",\"annotations\":{\"storageclass.kubernetes.io/is-default-class\":\"%s\"}},\"provisioner\":\"p\",\"allowVolumeExpansion\":%s}"
                        .formatted(name, standard, grows));
        cluster.get(CLASSES);
    }

    @Test
    void aClaimWithoutAClassGetsTheDefaultOneAndProtection() {
        assertThat(claim("before", "").path("spec").has("storageClassName")).isFalse();
        storageClass("other", false, false);
        storageClass("usual", true, false);
        var claim = claim("after", "");
        assertThat(Json.text(claim, "spec", "storageClassName")).isEqualTo("usual");
        assertThat(claim.path("metadata").path("finalizers").toString())
                .isEqualTo("[\"kubernetes.io/pvc-protection\"]");
        assertThat(
                        Json.text(
                                claim("none", "\"storageClassName\":\"\","),
                                "spec",
                                "storageClassName"))
                .isEmpty();
    }

    @Test
    void aClaimCanGrowOnlyIfItsClassAllowsExpansion() {
        storageClass("fixed", false, false);
        storageClass("elastic", false, true);
        for (var name : new String[] {"fixed", "elastic"}) {
            claim(name, "\"storageClassName\":\"%s\",".formatted(name));
            patch(name + "/status", "{\"status\":{\"phase\":\"Bound\"}}");
        }
        assertThatThrownBy(() -> grow("fixed"))
                .hasMessageContaining(
                        "the storageclass that provisions the pvc must support resize");
        assertThat(Json.text(grow("elastic"), "spec", "resources", "requests", "storage"))
                .isEqualTo("2Gi");
    }

    private ObjectNode grow(String claim) {
        return patch(claim, "{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"2Gi\"}}}}");
    }

    private ObjectNode patch(String path, String body) {
        var patch = call("PATCH", CLAIMS + "/" + path, body).typed("application/merge-patch+json");
        return TestServer.tree(cluster.send(patch));
    }
}
