package dev.kaptan.controller.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.pods.UpstreamTestData;

import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Tests that replica counts, conditions, Events and statuses match upstream's autoscaler. */
class UpstreamAutoscalerTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    @TestFactory
    Stream<DynamicTest> computesReplicasForEveryMetricType() {
        return cases("hpa-replicas.json");
    }

    @TestFactory
    Stream<DynamicTest> appliesTheBehaviorOverTime() {
        return cases("hpa-behavior.json");
    }

    private static Stream<DynamicTest> cases(String file) {
        return UpstreamTestData.cases(file)
                .map(each -> DynamicTest.dynamicTest((String) each.get("title"), () -> run(each)));
    }

    @SuppressWarnings("unchecked") // the test data has this structure
    private static void run(Map<String, Object> row) {
        var spec = UpstreamTestData.as(row.get("spec"), HorizontalPodAutoscalerSpec.class);
        int replicas = (Integer) row.get("replicas");
        ScalingHistory history = null;
        for (var step : (List<Map<String, Object>>) row.get("steps")) {
            replicas = (Integer) step.getOrDefault("setReplicas", replicas);
            var now = START.plusSeconds((Integer) step.getOrDefault("atSeconds", 0));
            var metrics = new FakeMetricsClient(step, now);
            int present = step.containsKey("pods") ? metrics.pods.size() : replicas;
            var target = new ScaleTarget(replicas, present, "", metrics.pods);
            var decision =
                    AutoscalerPlanner.plan(
                            spec,
                            "n",
                            target,
                            metrics,
                            history,
                            Integer.valueOf(0).equals(spec.getMinReplicas()),
                            new WallAndMonotonicTime(now, now));
            history = decision.history();
            replicas = decision.replicas();
            check(decision, (Map<String, Object>) step.get("result"), step.toString());
        }
    }

    private static void check(ScalingDecision decision, Map<String, Object> desired, String step) {
        assertThat(decision.replicas()).as(step).isEqualTo(desired.get("replicas"));
        var conditions = new TreeMap<String, List<String>>();
        for (var each : decision.conditions()) {
            var texts = List.of(each.status() ? "True" : "False", each.reason(), each.message());
            conditions.put(each.type(), texts);
        }
        conditions.remove(AutoscalerPlanner.SCALED_TO_ZERO); // newer than the recorded release
        assertThat(decision.conditions().getFirst().type()).as(step).isEqualTo("AbleToScale");
        var desiredConditions = (Map<?, ?>) desired.get("conditions");
        assertThat(conditions.keySet()).as(step).isEqualTo(desiredConditions.keySet());
        conditions.forEach((type, texts) -> {
            var requested = (List<?>) desiredConditions.get(type);
            assertThat(texts.subList(0, requested.size())).as(step).isEqualTo(requested);
        });
        if (desired.containsKey("events")) {
            assertThat(events(decision)).as(step).isEqualTo(desired.get("events"));
        }
        if (desired.containsKey("currentMetrics")) {
            assertThat(metrics(decision))
                    .as(step)
                    .isEqualTo(
                            ((List<?>) desired.get("currentMetrics"))
                                    .stream().map(UpstreamAutoscalerTest::normalize).toList());
        }
    }

    private static List<String> events(ScalingDecision decision) {
        var events = new ArrayList<String>();
        if (decision.reason() != null) {
            events.add(
                    "Normal SuccessfulRescale New size: %d; reason: %s"
                            .formatted(decision.replicas(), decision.reason()));
        }
        decision.failures()
                .forEach(each -> events.add("Warning " + each.reason() + " " + each.message()));
        events.sort(null);
        return events;
    }

    private static List<Object> metrics(ScalingDecision decision) {
        return decision.metrics().stream()
                .map(each -> normalize(UpstreamTestData.json(Serialization.asJson(each))))
                .toList();
    }

    /** Upstream omits the described object if the target is an average; Kaptan includes it. */
    private static Object normalize(Object metric) {
        if (((Map<?, ?>) metric).get("object") instanceof Map<?, ?> object) {
            object.remove("describedObject");
        }
        return metric;
    }
}
