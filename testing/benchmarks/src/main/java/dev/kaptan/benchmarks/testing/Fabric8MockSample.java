package dev.kaptan.benchmarks.testing;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;

import org.junit.jupiter.api.Test;

/**
 * The equivalent of {@link KaptanJunitSample} on fabric8's mock API server, which stores objects
 * but has no controllers.
 */
@EnableKubernetesMockClient(crud = true)
class Fabric8MockSample {
    @SuppressWarnings("NullAway.Init") // injected by the extension
    private KubernetesClient client;

    @Test
    void responds() {
        var times = TestClassTimer.awaitFirstResponse(client);
        client.resource(TestClassTimer.deployment()).create();
        times.printTimings();
    }
}
