package dev.kaptan.controller.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpecBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpecBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricTarget;

import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.List;
import java.util.Map;

class AutoscalerScenariosTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private ScalingHistory history;
    private int minReplicas = 1;
    private boolean scaledToZero;
    private int replicas = 10;

    @Test
    void scalesDownAfterFiveMinutesOfLowerDemand() {
        assertThat(sizeAfter(0, "10")).isEqualTo(10);
        assertThat(sizeAfter(60, "2")).isEqualTo(10);
        assertThat(sizeAfter(240, "2")).isEqualTo(10);
        assertThat(sizeAfter(360, "2")).isEqualTo(2);
    }

    @Test
    void scalesToZeroAndBack() {
        minReplicas = 0;
        replicas = 1;
        sizeAfter(0, "0");

        assertThat(sizeAfter(360, "0")).isZero();
        assertThat(sizeAfter(375, "0")).isZero();
        assertThat(sizeAfter(390, "3")).isEqualTo(3);
        assertThat(scaledToZero).isFalse();
    }

    @Test
    void aWorkloadThatAUserScaledToZeroIsPaused() {
        minReplicas = 0;
        replicas = 0;

        assertThat(sizeAfter(0, "3")).isZero();
    }

    /** The target is one queued item per Pod. */
    private int sizeAfter(int seconds, String queued) {
        var metric =
                new MetricSpecBuilder()
                        .withType("External")
                        .withNewExternal()
                        .withNewMetric()
                        .withName("q")
                        .endMetric()
                        .withTarget(new MetricTarget(null, new Quantity("1"), "AverageValue", null))
                        .endExternal()
                        .build();
        var spec =
                new HorizontalPodAutoscalerSpecBuilder()
                        .withMinReplicas(minReplicas)
                        .withMaxReplicas(100)
                        .withMetrics(metric)
                        .build();
        var now = START.plusSeconds(seconds);
        var source =
                new FakeMetricsClient(Map.of("externalMetrics", Map.of("q", List.of(queued))), now);
        var target = new ScaleTarget(replicas, replicas, "", List.of());
        var decision =
                AutoscalerPlanner.plan(
                        spec,
                        "n",
                        target,
                        source,
                        history,
                        scaledToZero,
                        new WallAndMonotonicTime(now, now));
        history = decision.history();
        decision.conditions().stream()
                .filter(each -> each.type().equals(AutoscalerPlanner.SCALED_TO_ZERO))
                .forEach(each -> scaledToZero = each.status());
        replicas = decision.replicas();
        return replicas;
    }
}
