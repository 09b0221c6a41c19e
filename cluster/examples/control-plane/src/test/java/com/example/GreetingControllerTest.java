package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import java.util.concurrent.TimeUnit;

@SpringBootTest
class GreetingControllerTest {

    @Autowired KubernetesClient client;

    @Test
    void aGreetingGetsItsMessage() {
        var ada = new Greeting();
        ada.setMetadata(new ObjectMetaBuilder().withName("ada").build());
        ada.setSpec(new Greeting.Spec("Ada"));
        client.resource(ada).create();

        var greeted =
                client.resource(ada)
                        .waitUntilCondition(each -> each.getStatus() != null, 1, TimeUnit.MINUTES);

        assertThat(greeted.getStatus().message()).isEqualTo("Hello, Ada!");
    }

    @Test
    void thereAreNoPods() {
        assertThat(client.getApiResources("v1").getResources())
                .noneMatch(resource -> resource.getName().equals("pods"));
    }
}
