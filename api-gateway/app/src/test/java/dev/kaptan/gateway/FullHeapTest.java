package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.ApiServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;

/** Tests a gateway that is configured to always consider its heap full. */
class FullHeapTest {

    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String LEASES =
            "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases";

    @TempDir Path folder;

    private static HttpResponse<String> create(TestGateway gateway, String path, String object)
            throws IOException, InterruptedException {
        var request =
                gateway.request(path)
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(object));
        return gateway.admin().send(request.build(), BodyHandlers.ofString());
    }

    @Test
    void rejectsNewObjectsAndServesEverythingElse() throws Exception {
        try (var gateway =
                TestGateway.start(
                        folder, ApiServer::start, "--kaptan.gateway.limits.full-heap=0")) {
            var rejected = create(gateway, MAPS, "{\"metadata\":{\"name\":\"a\"}}");
            assertThat(rejected.statusCode()).isEqualTo(429);
            assertThat(rejected.headers().firstValue("Retry-After")).isPresent();
            assertThat(rejected.body()).contains("memory is nearly full of objects", "--memory");
            assertThat(create(gateway, LEASES, "{\"metadata\":{\"name\":\"a\"}}").statusCode())
                    .isEqualTo(201);
            assertThat(gateway.get(gateway.admin(), MAPS).statusCode()).isEqualTo(200);

            assertThat(apply(gateway, MAPS + "/b", "v1", "ConfigMap", "")).isEqualTo(429);
            var endpoints =
                    gateway.request("/api/v1/namespaces/default/endpoints/b")
                            .header("Content-Type", "application/json")
                            .PUT(BodyPublishers.ofString("{\"metadata\":{\"name\":\"b\"}}"));
            assertThat(
                            gateway.admin()
                                    .send(endpoints.build(), BodyHandlers.ofString())
                                    .statusCode())
                    .isEqualTo(429);

            var large = "x".repeat(100_000);
            var namespace = "/api/v1/namespaces/default";
            assertThat(apply(gateway, namespace, "v1", "Namespace", "small")).isEqualTo(200);
            assertThat(apply(gateway, namespace, "v1", "Namespace", large)).isEqualTo(429);
            assertThat(apply(gateway, LEASES + "/b", "coordination.k8s.io/v1", "Lease", large))
                    .isEqualTo(429);
            assertThat(apply(gateway, LEASES + "/b", "coordination.k8s.io/v1", "Lease", ""))
                    .isEqualTo(201);
        }
    }

    private static int apply(
            TestGateway gateway, String path, String version, String kind, String annotation)
            throws IOException, InterruptedException {
        var object =
                "{apiVersion: %s, kind: %s, metadata: {name: %s, annotations: {a: '%s'}}}"
                        .formatted(
                                version,
                                kind,
                                path.substring(path.lastIndexOf('/') + 1),
                                annotation);
        var request =
                gateway.request(path + "?fieldManager=test")
                        .header("Content-Type", "application/apply-patch+yaml")
                        .method("PATCH", BodyPublishers.ofString("---\n" + object));
        return gateway.admin().send(request.build(), BodyHandlers.ofString()).statusCode();
    }
}
