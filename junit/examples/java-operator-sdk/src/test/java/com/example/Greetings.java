package com.example;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.util.concurrent.TimeUnit;

final class Greetings {

    private Greetings() {}

    /** Creates a Greeting, and waits until the operator has written its status. */
    static void greet(KubernetesClient client, String name) {
        var greeting = new Greeting();
        greeting.setMetadata(new ObjectMetaBuilder().withName(name).build());
        greeting.setSpec(new Greeting.Spec(name));
        client.resource(greeting).create();
        client.resource(greeting)
                .waitUntilCondition(each -> each.getStatus() != null, 1, TimeUnit.MINUTES);
    }
}
