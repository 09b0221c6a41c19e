package dev.kaptan.cli.cluster;

import static org.assertj.core.api.Assertions.assertThatCode;

import dev.kaptan.runtime.memory.ContainerScript;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Map;

/** Tests the Spring Boot services together, connected over the network as in Compose. */
@Tag("integration")
class SeparateServicesTest {

    @Test
    void aDeploymentBecomesAvailable(@TempDir Path directory) throws Exception {
        ScriptedComponents.Startup separately =
                starting -> {
                    starting.startApiServer();
                    starting.startSeparateServices();
                };
        try (var cluster =
                InProcessCluster.scripted(
                        directory, ContainerScript.runningForever(), Map.of(), separately)) {
            var web =
                    cluster.client()
                            .resource(
                                    """
                                    apiVersion: apps/v1
                                    kind: Deployment
                                    metadata: {name: web, namespace: default}
                                    spec:
                                      replicas: 2
                                      selector: {matchLabels: {app: web}}
                                      template:
                                        metadata: {labels: {app: web}}
                                        spec: {containers: [{name: web, image: nginx}]}
                                    """);
            web.create();

            assertThatCode(() -> TestCluster.await("the Deployment", web::isReady, ready -> ready))
                    .as(() -> cluster.kubectl("get", "pods,events").toString())
                    .doesNotThrowAnyException();
        }
    }
}
