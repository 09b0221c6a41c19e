package dev.kaptan.controller.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.cronjob.CronJobController;
import dev.kaptan.controller.daemonset.DaemonSetController;
import dev.kaptan.controller.job.JobController;
import dev.kaptan.controller.pods.PodStatusQueries;
import dev.kaptan.controller.resourcequota.ResourceQuotaController;
import dev.kaptan.controller.statefulset.StatefulSetController;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Tests common workload commands with the real kubectl. */
@Tag("nightly")
@EnabledIf(
        value = "kubectlInstalled",
        disabledReason = "needs kubectl; tools/install-test-tools installs it")
class KubectlWorkloadsTest {
    private static final String TEMPLATE =
            """
            metadata: {labels: {app: %s}}
                spec:
                  containers: [{name: c, image: "nginx:1"}]
            """;

    private SimulatedCluster cluster;

    static boolean kubectlInstalled() throws InterruptedException {
        try {
            return new ProcessBuilder("kubectl", "version", "--client").start().waitFor() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    @BeforeEach
    void start() throws IOException, InterruptedException {
        cluster =
                new SimulatedCluster(
                        Instant.parse("2026-01-01T00:00:00Z"),
                        JobController::new,
                        CronJobController::new,
                        StatefulSetController::new,
                        DaemonSetController::new,
                        ResourceQuotaController::new);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private String kubectl(String... words) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("kubectl", "--server=" + cluster.url()));
        command.addAll(List.of(words));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s: %s", command, output).isZero();
        return output;
    }

    private static String owner(String kind, String name, String more) {
        return """
        apiVersion: apps/v1
        kind: %s
        metadata: {name: %s}
        spec:
          %s
          selector: {matchLabels: {app: %s}}
          template:
            %s\
        """
                .formatted(kind, name, more, name, TEMPLATE.formatted(name));
    }

    /** Marks Pods ready until only Pods with the given image remain. */
    private void rollOut(String image, int pods) {
        cluster.eventually(
                pods + " Pods of " + image,
                () -> {
                    cluster.pods().stream()
                            .filter(pod -> "Pending".equals(pod.getStatus().getPhase()))
                            .forEach(cluster::markReady);
                    return cluster.pods().stream()
                            .map(pod -> PodStatusQueries.isReady(pod) ? image(pod) : "not ready")
                            .toList();
                },
                images -> images.size() == pods && images.stream().allMatch(image::equals));
    }

    private static String image(Pod pod) {
        return pod.getSpec().getContainers().getFirst().getImage();
    }

    private void rollsOutAndBack(String owner, int pods) throws IOException, InterruptedException {
        rollOut("nginx:1", pods);
        kubectl("rollout", "status", owner, "--timeout=60s");
        kubectl("set", "image", owner, "c=nginx:2");
        rollOut("nginx:2", pods);
        kubectl("rollout", "status", owner, "--timeout=60s");
        assertThat(kubectl("rollout", "history", owner)).contains("1 ").contains("2 ");
        kubectl("rollout", "undo", owner);
        rollOut("nginx:1", pods);
        assertThat(kubectl("rollout", "history", owner)).contains("3 ").doesNotContain("1 ");
    }

    @Test
    void aStatefulSetIsRolledOutAndBack() throws IOException, InterruptedException {
        cluster.apply(owner("StatefulSet", "db", "replicas: 2"));
        rollsOutAndBack("statefulset/db", 2);
        assertThat(kubectl("get", "statefulsets", "--no-headers")).contains("2/2");
    }

    @Test
    void aDaemonSetIsRolledOutAndBack() throws IOException, InterruptedException {
        for (var name : List.of("n1", "n2")) {
            var node = new NodeBuilder().withNewMetadata().withName(name).endMetadata().build();
            var created = cluster.client.resource(node).create();
            // New Nodes are tainted until they are ready.
            created.getSpec().setTaints(List.of());
            cluster.client.resource(created).update();
        }
        cluster.apply(owner("DaemonSet", "logs", "minReadySeconds: 0"));
        rollsOutAndBack("daemonset/logs", 2);
        assertThat(kubectl("get", "daemonsets", "--no-headers"))
                .containsPattern("logs +2 +2 +2 +2 +2");
    }

    @Test
    void aJobIsCreatedFromACronJob() throws IOException, InterruptedException {
        kubectl("create", "cronjob", "nightly", "--image=busybox", "--schedule=0 3 * * *");
        kubectl("create", "job", "now", "--from=cronjob/nightly");
        cluster.exit(cluster.awaitActive(1).getFirst(), 0);
        kubectl("wait", "--for=condition=complete", "job/now", "--timeout=60s");
        assertThat(kubectl("get", "jobs", "--no-headers")).containsPattern("now +Complete +1/1");
        assertThat(kubectl("get", "cronjobs", "--no-headers")).contains("0 3 * * *");
    }

    @Test
    void aNamespaceShowsItsQuotaAndUsage() throws IOException, InterruptedException {
        kubectl("create", "quota", "q", "--hard=pods=3,requests.cpu=1");
        cluster.apply(
                """
                apiVersion: v1
                kind: LimitRange
                metadata: {name: sizes}
                spec:
                  limits:
                  - {type: Container, default: {cpu: 500m}, defaultRequest: {cpu: 250m}, max: {cpu: "1"}}
                """);
        cluster.eventually(
                "the quota is counted",
                () -> kubectl("describe", "quota", "q"),
                text -> text.contains("requests.cpu  0     1"));
        kubectl("run", "web", "--image=nginx:1");
        assertThat(kubectl("describe", "quota", "q"))
                .containsPattern("pods +1 +3")
                .containsPattern("requests.cpu +250m +1");
        assertThat(kubectl("get", "quota", "--no-headers"))
                .contains("pods: 1/3, requests.cpu: 250m/1");
        assertThat(kubectl("describe", "namespace", "default"))
                .containsPattern("requests.cpu +250m +1")
                .containsPattern("Container +cpu +- +1 +250m +500m +-");
    }
}
