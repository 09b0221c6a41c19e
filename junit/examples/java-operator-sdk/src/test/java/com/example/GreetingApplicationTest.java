package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.junit.Kaptan;
import dev.kaptan.junit.KaptanTest;
import dev.kaptan.junit.Manifests;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;

@KaptanTest
@Manifests(Manifests.GENERATED_CRDS)
@SpringBootTest
class GreetingApplicationTest {

    @Test
    void writesAConfigMap(Kaptan cluster, KubernetesClient client) {
        Greetings.greet(client, "ada");
        assertThat(client.configMaps().withName("ada").get().getData())
                .containsEntry("text", "Hello, ada!");
        assertThat(cluster.requiredRbac("application")).contains("resources: [greetings/status]");
    }
}
