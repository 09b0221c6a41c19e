package dev.kaptan.api.model.quota;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.UpstreamFixtures;
import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Tests quota usage and scope matching against upstream's results. */
class UpstreamQuotaUsageTest {
    private static final Instant NOW = Instant.parse("2026-12-17T12:00:00Z");

    private static Stream<DynamicTest> rows(String file, Consumer<JsonNode> test) {
        return UpstreamFixtures.cases(file)
                .map(row ->
                        DynamicTest.dynamicTest(Json.text(row, "title"), () -> test.accept(row)));
    }

    private static ObjectNode timed(JsonNode object) {
        String text = object.toString();
        for (int seconds : new int[] {10, 40}) {
            text = text.replace("AGO" + seconds, NOW.minusSeconds(seconds).toString());
        }
        return (ObjectNode) Json.parse(text);
    }

    @TestFactory
    Stream<DynamicTest> computesUsageLikeUpstream() {
        return rows(
                "quota-usage.json",
                row -> {
                    String plural = Json.text(row, "kind").toLowerCase(Locale.ROOT) + "s";
                    assertThat(
                                    QuotaEvaluator.of("", plural, null)
                                            .usage(timed(row.path("object")), NOW))
                            .hasToString(ResourceAmounts.of(row.path("usage")).toString());
                });
    }

    @TestFactory
    Stream<DynamicTest> matchesScopesLikeUpstream() {
        return rows(
                "quota-scopes.json",
                row -> {
                    var quota = Json.object();
                    quota.set("spec", row.path("quota"));
                    ObjectNode pod = (ObjectNode) row.path("pod");
                    assertThat(
                                    QuotaState.fromSpec(quota)
                                            .matches(QuotaEvaluator.of("", "pods", null), pod))
                            .isEqualTo(row.path("matches").asBoolean());
                });
    }

    @TestFactory
    Stream<DynamicTest> computesEffectivePodRequestsAndLimits() {
        return UpstreamFixtures.rows("pod-requests.tsv")
                .map(cells ->
                        DynamicTest.dynamicTest(
                                cells.getFirst(),
                                () -> {
                                    ObjectNode pod = Json.object();
                                    pod.set("spec", Json.parse(cells.getFirst()));
                                    assertThat(EffectivePodResources.withOverhead(pod, "requests"))
                                            .isEqualTo(
                                                    ResourceAmounts.of(Json.parse(cells.get(1))));
                                    assertThat(EffectivePodResources.withOverhead(pod, "limits"))
                                            .isEqualTo(
                                                    ResourceAmounts.of(Json.parse(cells.get(2))));
                                }));
    }
}
