package dev.kaptan.gateway;

import dev.kaptan.api.engine.ApiServer;
import static org.assertj.core.api.Assertions.assertThat;


import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;

/** A gateway for which any heap is full. */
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
    void refusesNewObjectsAndServesAllElse() throws Exception {
        try (var gateway =
                TestGateway.start(
                        folder, ApiServer::start, "--kaptan.gateway.limits.full-heap=0")) {
            var refused = create(gateway, MAPS, "{\"metadata\":{\"name\":\"a\"}}");
            assertThat(refused.statusCode()).isEqualTo(429);
            assertThat(refused.headers().firstValue("Retry-After")).isPresent();
            assertThat(refused.body()).contains("memory is nearly full of objects", "--memory");
            assertThat(create(gateway, LEASES, "{\"metadata\":{\"name\":\"a\"}}").statusCode())
                    .isEqualTo(201);
            assertThat(gateway.get(gateway.admin(), MAPS).statusCode()).isEqualTo(200);
        }
    }
}
