package dev.kaptan.junit.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.junit.KaptanTest;
import dev.kaptan.junit.Manifests;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.Test;

import java.util.Objects;
import java.util.concurrent.TimeUnit;

@KaptanTest
@Manifests("greetings.yaml")
class GreetingOperatorTest {

    @Test
    void greets(KubernetesClient client) {
        try (var operator = new GreetingOperator(client)) {
            var ada = client.resource(greeting("ada"));
            ada.create();
            ada.waitUntilCondition(each -> each.getStatus() != null, 1, TimeUnit.MINUTES);
            assertThat(client.configMaps().withName("ada").get().getData())
                    .containsEntry("text", "Hello, ada!");
        }
    }

    /** The cluster runs a real garbage collector, which mock servers lack. */
    @Test
    void theConfigMapIsDeletedWithItsGreeting(KubernetesClient client) {
        try (var operator = new GreetingOperator(client)) {
            var ada = client.resource(greeting("ada"));
            ada.create();
            ada.waitUntilCondition(each -> each.getStatus() != null, 1, TimeUnit.MINUTES);
            ada.delete();
            var output = client.configMaps().withName("ada");
            output.waitUntilCondition(Objects::isNull, 1, TimeUnit.MINUTES);
            assertThat(output.get()).isNull();
        }
    }

    private static Greeting greeting(String name) {
        var greeting = new Greeting();
        greeting.setMetadata(new ObjectMetaBuilder().withName(name).build());
        greeting.setSpec(new Greeting.Spec(name));
        return greeting;
    }
}
