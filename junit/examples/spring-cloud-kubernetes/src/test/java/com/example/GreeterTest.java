package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.junit.KaptanTest;
import dev.kaptan.junit.Manifests;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@KaptanTest
@Manifests("greeter.yaml")
@SpringBootTest(
        properties = {"spring.application.name=greeter", "spring.config.import=kubernetes:"})
class GreeterTest {
    @Autowired private Greeter greeter;

    @Test
    void greetsWithTheTextFromItsConfigMap(KubernetesClient client) {
        assertThat(greeter.greet("ada")).isEqualTo("Merhaba, ada");
        assertThat(client.configMaps().inNamespace("default").withName("greeted-ada").get())
                .isNotNull();
    }

    @Nested
    class NestedTests {
        @Test
        void hasTheSameCluster(KubernetesClient client) {
            greeter.greet("grace");
            assertThat(client.configMaps().inNamespace("default").withName("greeted-grace").get())
                    .isNotNull();
        }
    }
}
