package com.example;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import java.util.concurrent.TimeUnit;

@SpringBootTest
class RequireOwnerLabelTest {

    private static final String WEB =
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web, labels: {%s}}
            spec:
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: web, image: nginx}]}
            """;

    @Test
    void onlyADeploymentWithAnOwnerRuns(@Autowired KubernetesClient client) {
        assertThatThrownBy(() -> client.resource(WEB.formatted("")).create())
                .hasMessageContaining("the label owner is required");

        var web = client.resource(WEB.formatted("owner: ada"));
        web.create();
        web.waitUntilReady(1, TimeUnit.MINUTES);
    }
}
