package dev.kaptan.benchmarks.testing;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;

import org.junit.jupiter.api.Test;

/** The same on fabric8's mock of an API server, which keeps objects and runs nothing. */
@EnableKubernetesMockClient(crud = true)
class Fabric8MockSample {
    @SuppressWarnings("NullAway.Init") // the extension sets it
    private KubernetesClient client;

    @Test
    void answers() {
        var times = TestClassTimer.answered(client);
        client.resource(TestClassTimer.deployment()).create();
        times.ready();
    }
}
