package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.kaptan.fault.Fault;
import dev.kaptan.junit.ContainerBehavior;
import dev.kaptan.junit.Containers;
import dev.kaptan.junit.ExecOutput;
import dev.kaptan.junit.Kaptan;
import dev.kaptan.junit.KaptanTest;
import dev.kaptan.junit.Manifests;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.util.concurrent.TimeUnit;

@KaptanTest
class WebTest {

    @Test
    @Manifests("web.yaml")
    void runsThreePodsThatRespondToExec(Kaptan cluster, KubernetesClient client) throws Exception {
        cluster.simulate(
                Containers.withImage("nginx"),
                ContainerBehavior.respondsToExec(command -> ExecOutput.of("pong")));
        client.apps().deployments().withName("web").waitUntilReady(1, TimeUnit.MINUTES);
        var pods = client.pods().list().getItems();
        assertEquals(3, pods.size());
        var output = new ByteArrayOutputStream();
        try (var exec = client.pods().resource(pods.get(0)).writingOutput(output).exec("ping")) {
            assertEquals(0, exec.exitCode().get(1, TimeUnit.MINUTES));
        }
        assertEquals("pong", output.toString());
    }

    @Test
    @Manifests("web.yaml")
    void aClientThatConfiguresItselfReachesTheTestCluster(Kaptan cluster) {
        try (var client = new KubernetesClientBuilder().build()) {
            assertNotNull(client.apps().deployments().withName("web").get());
            cluster.inject(Fault.error(403).client("application"));
            assertThrows(KubernetesClientException.class, () -> client.pods().list());
        }
    }
}
