package dev.kaptan.api.model.patch;

import dev.kaptan.api.model.SampleObjects;
import dev.kaptan.api.model.UpstreamFixtures;
import dev.kaptan.api.model.status.ApiException;
import static org.assertj.core.api.Assertions.assertThat;


import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.stream.Stream;

/** What upstream's strategic merge makes of objects, and of the patches of kubectl apply. */
class UpstreamMergeTest {

    @TestFactory
    Stream<DynamicTest> mergesAsUpstream() {
        return UpstreamFixtures.cases("strategic-merge.json").map(row -> test(row, "object"));
    }

    @TestFactory
    Stream<DynamicTest> takesThePatchesOfKubectlApply() {
        return UpstreamFixtures.cases("three-way-merge.json").map(row -> test(row, "current"));
    }

    private static DynamicTest test(JsonNode row, String before) {
        return DynamicTest.dynamicTest(
                row.path("title").asString(),
                () ->
                        assertThat(answer(row, before))
                                .isEqualTo(
                                        row.has("error") ? row.get("error") : row.get("result")));
    }

    private static JsonNode answer(JsonNode row, String before) {
        String kind = row.path("kind").asString();
        var schema = SampleObjects.kind(kind.equals("Deployment") ? "apps/v1" : "v1", kind).schema();
        try {
            return StrategicMergePatch.apply(
                    (ObjectNode) row.get(before), (ObjectNode) row.get("patch"), schema);
        } catch (ApiException refused) {
            return tools.jackson.databind.node.StringNode.valueOf(refused.getMessage());
        }
    }
}
