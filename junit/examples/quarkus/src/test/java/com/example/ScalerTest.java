package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.kaptan.junit.Kaptan;
import dev.kaptan.junit.KaptanQuarkusResource;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.quarkus.test.common.ResourceArg;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;

import jakarta.inject.Inject;

import org.junit.jupiter.api.Test;

@QuarkusTest
@WithTestResource(
        value = KaptanQuarkusResource.class,
        initArgs = @ResourceArg(name = "manifests", value = "web.yaml"))
class ScalerTest {

    @Inject Scaler scaler;
    Kaptan cluster;

    @Test
    void scalesTheDeployment() {
        scaler.scale("web", 5);
        cluster.awaitIdle();
        assertEquals(5, cluster.client(KubernetesClient.class).pods().list().getItems().size());
    }
}
