package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.junit.Kaptan;
import dev.kaptan.junit.KaptanTest;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.junit.LocallyRunOperatorExtension;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** A test that was written for a real cluster. Only the annotations are new. */
@KaptanTest
@Isolated // needed only if classes run in parallel
class LocallyRunOperatorTest {

    @RegisterExtension
    final LocallyRunOperatorExtension operator =
            LocallyRunOperatorExtension.builder().withReconciler(new GreetingReconciler()).build();

    @Test
    void writesAConfigMap(Kaptan cluster) {
        var client =
                cluster.connect("test")
                        .inNamespace(operator.getNamespace())
                        .client(KubernetesClient.class);
        Greetings.greet(client, "ada");
        assertThat(operator.get(ConfigMap.class, "ada")).isNotNull();
    }
}
