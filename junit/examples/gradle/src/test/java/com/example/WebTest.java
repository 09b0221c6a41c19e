package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.kaptan.junit.KaptanTest;
import dev.kaptan.junit.Manifests;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

@KaptanTest
class WebTest {
    @Test
    @Manifests("web.yaml")
    void runsThreePods(KubernetesClient client) {
        client.apps().deployments().withName("web").waitUntilReady(1, TimeUnit.MINUTES);
        assertEquals(3, client.pods().list().getItems().size());
    }
}
