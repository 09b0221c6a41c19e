package com.example;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Greets with the text from its ConfigMap and records the greeted name in another ConfigMap. */
@SpringBootApplication
public class Greeter {
    private final KubernetesClient client;
    private final String greeting;

    public Greeter(KubernetesClient client, @Value("${greeting}") String greeting) {
        this.client = client;
        this.greeting = greeting;
    }

    public String greet(String name) {
        client.resource(
                        new ConfigMapBuilder()
                                .withNewMetadata()
                                .withName("greeted-" + name)
                                .endMetadata()
                                .build())
                .create();
        return greeting + ", " + name;
    }
}
