package dev.kaptan.api.model.patch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.SampleObjects;
import dev.kaptan.api.model.UpstreamFixtures;
import dev.kaptan.api.model.status.ApiException;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.stream.Stream;

/**
 * Tests strategic merge patches, including those from kubectl apply, against upstream's results.
 */
class UpstreamMergeTest {

    @TestFactory
    Stream<DynamicTest> mergesLikeUpstream() {
        return UpstreamFixtures.cases("strategic-merge.json").map(row -> test(row, "object"));
    }

    @TestFactory
    Stream<DynamicTest> appliesPatchesFromKubectlApply() {
        return UpstreamFixtures.cases("three-way-merge.json").map(row -> test(row, "current"));
    }

    private static DynamicTest test(JsonNode row, String before) {
        return DynamicTest.dynamicTest(
                row.path("title").asString(),
                () ->
                        assertThat(merge(row, before))
                                .isEqualTo(
                                        row.has("error") ? row.get("error") : row.get("result")));
    }

    private static JsonNode merge(JsonNode row, String before) {
        String kind = row.path("kind").asString();
        var schema =
                SampleObjects.kind(kind.equals("Deployment") ? "apps/v1" : "v1", kind).schema();
        try {
            return StrategicMergePatch.apply(
                    (ObjectNode) row.get(before), (ObjectNode) row.get("patch"), schema);
        } catch (ApiException rejected) {
            return tools.jackson.databind.node.StringNode.valueOf(rejected.getMessage());
        }
    }
}
