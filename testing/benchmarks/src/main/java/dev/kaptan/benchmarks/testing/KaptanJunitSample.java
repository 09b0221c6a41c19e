package dev.kaptan.benchmarks.testing;

import dev.kaptan.junit.KaptanTest;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

/** A test class as users of {@code kaptan-junit} write them. */
@KaptanTest
class KaptanJunitSample {
    @Test
    void answersAndRunsPods(KubernetesClient client) {
        var times = TestClassTimer.answered(client);
        client.resource(TestClassTimer.deployment()).create();
        client.apps().deployments().withName("web").waitUntilReady(5, TimeUnit.MINUTES);
        times.ready();
    }
}
