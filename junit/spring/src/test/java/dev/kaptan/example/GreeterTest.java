package dev.kaptan.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.junit.Kaptan;
import dev.kaptan.junit.KaptanTest;
import dev.kaptan.junit.Manifests;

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
    void greetsWithTheTextFromItsConfigMap(Kaptan cluster) {
        assertThat(greeter.greet("ada")).isEqualTo("Merhaba, ada");
        assertThat(cluster.client().configMaps().withName("greeted-ada").get()).isNotNull();
    }

    @Nested
    class NestedTests {
        @Test
        void hasTheSameCluster(Kaptan cluster) {
            greeter.greet("grace");
            assertThat(cluster.client().configMaps().withName("greeted-grace").get()).isNotNull();
        }
    }
}
