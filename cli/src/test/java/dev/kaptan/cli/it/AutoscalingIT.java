package dev.kaptan.cli.it;

import static dev.kaptan.cli.cluster.TestCluster.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.Map;

/**
 * Tests that {@code kubectl autoscale} tracks the CPU that real containers use to serve real
 * requests.
 */
@Tag("nightly")
@NeedsEngine
class AutoscalingIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /**
     * Each request costs the server some CPU, and each client sends the next request as soon as it
     * has a response. On a busy host, usage is far below the Pod's CPU request, so the target is
     * low.
     */
    private static final String WEB =
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec:
                  terminationGracePeriodSeconds: 1
                  containers:
                    - name: web
                      image: busybox:1.36
                      command:
                        - sh
                        - -c
                        - |
                          mkdir -p /www/cgi-bin
                          printf '#!/bin/sh\\ni=0; while [ $i -lt 5000 ]; do i=$((i+1)); done; echo; echo done\\n' >/www/cgi-bin/work
                          chmod +x /www/cgi-bin/work
                          exec httpd -f -h /www
                      ports: [{name: http, containerPort: 80}]
                      readinessProbe: {tcpSocket: {port: http}, periodSeconds: 1, timeoutSeconds: 10}
                      resources: {requests: {cpu: 200m}}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: web}
            spec: {selector: {app: web}, ports: [{port: 80}]}
            """;

    private static final String USERS =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: users}
            spec:
              terminationGracePeriodSeconds: 1
              containers:
                - name: users
                  image: busybox:1.36
                  command:
                    - sh
                    - -c
                    - for user in 1 2 3 4 5 6; do while true; do wget -q -O- http://web/cgi-bin/work || sleep 1; done & done; wait
            """;

    @AutoClose private static LaunchedCluster cluster;

    @BeforeAll
    static void start() {
        cluster = LaunchedCluster.on(StoreBackend.chosen(), Map.of(), 1);
    }

    @Test
    void scalesUpUnderLoadAndDownAfterwards() {
        cluster.apply(WEB).orThrow();
        cluster.get("rollout", "status", "deployment/web", "--timeout=120s");
        cluster.get("autoscale", "deployment", "web", "--cpu-percent=5", "--min=1", "--max=3");
        cluster.get(
                "patch",
                "hpa",
                "web",
                "-p",
                "{\"spec\":{\"behavior\":{\"scaleDown\":{\"stabilizationWindowSeconds\":15}}}}");
        eventually(
                "usage is known",
                TIMEOUT,
                () -> hpaField("{.status.currentMetrics[*].resource.current.averageUtilization}"),
                usage -> !usage.isEmpty());
        assertThat(hpaField("{.status.currentReplicas}")).isEqualTo("1");

        cluster.apply(USERS).orThrow();
        awaitReady("3");
        awaitEvent("reason: cpu resource utilization (percentage of request) above target");

        cluster.get("delete", "pod", "users", "--timeout=60s");
        awaitReady("1");
        awaitEvent("New size: 1; reason: All metrics below target");
    }

    private static String hpaField(String path) {
        return cluster.get("get", "hpa", "web", "-o", "jsonpath=" + path);
    }

    private static void awaitEvent(String args) {
        eventually(
                "an event says: " + args,
                TIMEOUT,
                () -> cluster.get("get", "events", "--field-selector", "involvedObject.name=web"),
                events -> events.contains(args));
    }

    private static void awaitReady(String pods) {
        eventually(
                pods + " Pods are ready",
                TIMEOUT,
                () ->
                        cluster.get(
                                "get",
                                "deployment",
                                "web",
                                "-o",
                                "jsonpath={.spec.replicas} {.status.replicas}"
                                        + " {.status.readyReplicas}"),
                (pods + " " + pods + " " + pods)::equals);
    }
}
