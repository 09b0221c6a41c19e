package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.plugin.authentication.User;

import org.junit.jupiter.api.Test;

class UnsafeDeletionTest {

    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String OPTION = "ignoreStoreReadErrorWithClusterBreakingPotential";
    private static final String UNSAFE = "?" + OPTION + "=true";

    private static TestServer withObject(KubernetesRelease release) {
        var server = new TestServer(release);
        server.post(MAPS, "{\"metadata\": {\"name\": \"a\"}}");
        return server;
    }

    @Test
    void keepsASoundObject() {
        try (var server = withObject(KubernetesRelease.V1_37)) {
            var delete = call("DELETE", MAPS + "/a", "{\"" + OPTION + "\": true}");

            assertThat(server.failure(delete).code()).isEqualTo(409);
            assertThat(server.failure(delete.as(User.of("ann"))))
                    .hasMessageContaining(
                            "not permitted to do \"unsafe-delete-ignore-read-errors\"");
            assertThat(server.failure(call("DELETE", MAPS + "/b" + UNSAFE, "")).code())
                    .isEqualTo(404);
            assertThat(server.failure(call("DELETE", MAPS + UNSAFE, "")))
                    .hasMessageContaining(
                            "Invalid value: true: is not allowed with DELETECOLLECTION");
            assertThat(
                            server.failure(
                                    call(
                                            "DELETE",
                                            MAPS + "/a" + UNSAFE + "&gracePeriodSeconds=0",
                                            "")))
                    .hasMessageContaining("cannot be set together with .gracePeriodSeconds");
            assertThat(server.get(MAPS).path("items")).hasSize(1);
        }
    }

    @Test
    void earlierReleasesIgnoreTheOption() {
        try (var server = withObject(KubernetesRelease.V1_36)) {
            server.delete(MAPS + "/a" + UNSAFE);

            assertThat(server.get(MAPS).path("items")).isEmpty();
        }
    }
}
