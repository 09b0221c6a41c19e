package dev.kaptan.controller.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.simulation.SimulatedCluster;

import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.client.dsl.Resource;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Tests autoscalers against the real API server. Each targets one Pod per item in a queue of 2
 * items.
 */
class HorizontalPodAutoscalerControllerTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration PERIOD = Duration.ofSeconds(15);

    private SimulatedCluster cluster;

    @BeforeEach
    void start() throws IOException, InterruptedException {
        var queue =
                new FakeMetricsClient(Map.of("externalMetrics", Map.of("q", List.of("2"))), START);
        cluster =
                new SimulatedCluster(
                        START,
                        context ->
                                new HorizontalPodAutoscalerController(
                                        context, (client, kinds) -> queue));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void autoscaled(String name, String labels, int replicas) {
        cluster.apply(
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: %1$s}
                spec:
                  replicas: %3$d
                  selector: {matchLabels: {%2$s}}
                  template:
                    metadata: {labels: {%2$s}}
                    spec:
                      containers: [{name: c, image: busybox}]
                """
                        .formatted(name, labels, replicas));
        cluster.apply(
                """
                apiVersion: autoscaling/v2
                kind: HorizontalPodAutoscaler
                metadata: {name: %1$s}
                spec:
                  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: %1$s}
                  maxReplicas: 10
                  metrics:
                  - type: External
                    external: {metric: {name: q}, target: {type: AverageValue, averageValue: "1"}}
                """
                        .formatted(name));
    }

    private Resource<HorizontalPodAutoscaler> autoscaler(String name) {
        var all = cluster.client.autoscaling().v2().horizontalPodAutoscalers();
        return all.inNamespace("default").withName(name);
    }

    private int replicas(String name) {
        var all = cluster.client.apps().deployments().inNamespace("default");
        return all.withName(name).get().getSpec().getReplicas();
    }

    private List<String> conditions(String name) {
        var status = autoscaler(name).get().getStatus();
        return status == null
                ? List.of()
                : status.getConditions().stream()
                        .map(each -> each.getReason() + ": " + each.getMessage())
                        .toList();
    }

    /** Triggers syncs until the autoscaler has a condition with the given prefix. */
    private void awaitCondition(String name, String beginning) {
        cluster.eventually(
                name + " has " + beginning,
                () -> {
                    cluster.clock.advance(PERIOD);
                    return conditions(name);
                },
                all -> all.stream().anyMatch(each -> each.startsWith(beginning)));
    }

    @Test
    void autoscalersThatSelectTheSamePodReportItAndOnlyEnforceLimits() {
        cluster.apply(
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: shared, labels: {app: web, track: canary}}
                spec:
                  containers: [{name: c, image: busybox}]
                """);
        autoscaled("web", "app: web", 2);
        autoscaled("other", "app: other", 2);
        autoscaled("canary", "app: web, track: canary", 20);
        awaitCondition(
                "web",
                "AmbiguousSelector: pods by selector app=web are controlled by more than one HPA"
                        + " (e.g. [default/canary default/web])");
        awaitCondition("canary", "AmbiguousSelector");
        assertThat(replicas("canary")).isBetween(2, 10);
        awaitCondition("other", "ValidMetricFound");

        autoscaler("canary").delete();
        awaitCondition("web", "ValidMetricFound");
    }

    @Test
    void aRejectedRescaleStaysInAConditionUntilOneSucceeds() {
        cluster.failNext("PUT", "/apis/apps/v1/namespaces/default/deployments/web/scale", 403);
        autoscaled("web", "app: web", 1);
        cluster.eventually(
                "the refusal, while no time passes",
                () -> conditions("web"),
                all -> all.stream().anyMatch(each -> each.startsWith("FailedUpdateScale: ")));
        assertThat(replicas("web")).isOne();

        awaitCondition("web", "ReadyForNewScale");
        assertThat(replicas("web")).isEqualTo(2);
    }

    @Test
    void aClockJumpDoesNotAffectTheDownscaleStabilizationWindow() {
        autoscaled("web", "app: web", 10);
        cluster.eventually("a first look", () -> conditions("web"), all -> !all.isEmpty());
        cluster.setClockAhead(Duration.ofHours(1));
        cluster.clock.advance(PERIOD);
        cluster.clock.advance(PERIOD);
        assertThat(replicas("web")).isEqualTo(10);

        cluster.setClockAhead(Duration.ofHours(-1));
        cluster.clock.advance(Duration.ofMinutes(5));
        cluster.eventually(
                "two replicas",
                () -> {
                    cluster.clock.advance(Duration.ofSeconds(1));
                    return replicas("web");
                },
                replicas -> replicas == 2);
        assertThat(cluster.clock.instant()).isBefore(START.plus(Duration.ofHours(1)));
    }
}
