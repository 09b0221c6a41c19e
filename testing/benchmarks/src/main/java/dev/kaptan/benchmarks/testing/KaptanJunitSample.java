package dev.kaptan.benchmarks.testing;

import dev.kaptan.junit.KaptanTest;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

/** A typical test class that uses {@code kaptan-junit}. */
@KaptanTest
class KaptanJunitSample {
    @Test
    void respondsAndRunsPods(KubernetesClient client) {
        var times = TestClassTimer.awaitFirstResponse(client);
        client.resource(TestClassTimer.deployment()).create();
        client.apps().deployments().withName("web").waitUntilReady(5, TimeUnit.MINUTES);
        times.printTimings();
    }
}
