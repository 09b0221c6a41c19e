package dev.kaptan.cli.cluster;

import static dev.kaptan.cli.cluster.TestCluster.await;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.memory.ContainerScript;
import dev.kaptan.standalone.pki.TestCredentials;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Tests autoscaling end to end, from container CPU usage to the Deployment's replica count. */
@Tag("nightly")
class AutoscalingTest {

    /** A Deployment whose Pods request the given CPU, and its HorizontalPodAutoscaler. */
    private static final String SCALED =
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: busy, namespace: %1$s}
            spec:
              replicas: 1
              selector: {matchLabels: {app: busy}}
              template:
                metadata: {labels: {app: busy}}
                spec:
                  terminationGracePeriodSeconds: 0
                  containers: [{name: c, image: "busybox:1.36", resources: {requests: {cpu: %2$s}}}]
            ---
            apiVersion: autoscaling/v2
            kind: HorizontalPodAutoscaler
            metadata: {name: busy, namespace: %1$s}
            spec:
              scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: busy}
              maxReplicas: 3
              behavior: {scaleDown: {stabilizationWindowSeconds: 0}}
              metrics:
                - type: Resource
                  resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}
            """;

    @TempDir static Path directory;
    private static InProcessCluster cluster;
    private static KubernetesClient client;

    @BeforeAll
    static void start() throws Exception {
        cluster = InProcessCluster.scripted(directory, ContainerScript.runningForever());
        client = cluster.client();
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    private static void create(String manifest) {
        client.load(new ByteArrayInputStream(manifest.getBytes(StandardCharsets.UTF_8))).create();
    }

    private static int replicas(String namespace) {
        return client.apps()
                .deployments()
                .inNamespace(namespace)
                .withName("busy")
                .get()
                .getSpec()
                .getReplicas();
    }

    /** A simulated container uses 10m CPU, which is twice its request. */
    @Test
    void scalesADeploymentUpAndDownWithItsLoad() {
        create(SCALED.formatted("default", "5m"));
        await("it has grown as far as it may", () -> replicas("default"), size -> size == 3);
        assertThat(client.raw("/apis/metrics.k8s.io/v1beta1/nodes")).contains("\"node-1\"");
        await(
                "all its Pods have metrics",
                () -> client.raw("/apis/metrics.k8s.io/v1beta1/namespaces/default/pods"),
                text -> text.split("\"containers\"", -1).length == 4);
        assertThat(client.v1().events().inNamespace("default").list().getItems())
                .filteredOn(event -> event.getReason().equals("SuccessfulRescale"))
                .extracting(Event::getMessage)
                .contains(
                        "New size: 3; reason: cpu resource utilization (percentage of request)"
                                + " above target");

        client.autoscaling()
                .v2()
                .horizontalPodAutoscalers()
                .inNamespace("default")
                .withName("busy")
                .unlock()
                .edit(found -> {
                    found.getSpec()
                            .getMetrics()
                            .getFirst()
                            .getResource()
                            .getTarget()
                            .setAverageUtilization(1000);
                    return found;
                });
        await("it has shrunk", () -> replicas("default"), size -> size == 1);
    }

    @Test
    void usesAnExternalMetricsServerWhileItIsRegistered() throws Exception {
        client.resource(
                        new NamespaceBuilder()
                                .withNewMetadata()
                                .withName("theirs")
                                .endMetadata()
                                .build())
                .create();
        create(SCALED.formatted("theirs", "1"));
        var tls = new TestCredentials(directory).serverTls();
        try (var other = new FakeMetricsServer(client, tls, "900m")) {
            create(other.registration());
            await("its figures count", () -> replicas("theirs"), size -> size == 3);
            client.apiServices().withName("v1beta1.metrics.k8s.io").delete();
            await("the nodes' figures count", () -> replicas("theirs"), size -> size == 1);
        }
    }
}
