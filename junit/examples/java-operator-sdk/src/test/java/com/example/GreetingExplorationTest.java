package com.example;

import dev.kaptan.junit.Exploration;
import dev.kaptan.junit.Manifests;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import java.util.stream.Stream;

class GreetingExplorationTest {

    @TestFactory
    Stream<DynamicTest> survivesFaults() {
        return Exploration.of(
                        connection -> {
                            var operator = new Operator();
                            operator.register(new GreetingReconciler());
                            operator.start();
                            return operator::stop;
                        })
                .manifests(Manifests.GENERATED_CRDS)
                .tests(cluster -> Greetings.greet(cluster.client(KubernetesClient.class), "ada"));
    }
}
