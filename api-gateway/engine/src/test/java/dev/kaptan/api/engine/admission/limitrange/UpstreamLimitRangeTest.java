package dev.kaptan.api.engine.admission.limitrange;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.ObjectValidation;
import dev.kaptan.api.model.quota.EffectivePodResources;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.util.Set;
import java.util.stream.Stream;

/** Compares defaulting and rejection of Pods and claims with upstream's LimitRanger. */
class UpstreamLimitRangeTest {

    @TestFactory
    Stream<DynamicTest> rows() throws IOException {
        try (var in = getClass().getResourceAsStream("/upstream/limit-range.json")) {
            return Json.objectsAt(Json.parseObject(in.readAllBytes()), "cases").stream()
                    .map(row -> DynamicTest.dynamicTest(Json.text(row, "title"), () -> check(row)));
        }
    }

    private static void check(ObjectNode row) {
        ObjectNode range = Json.object();
        Json.ensureObject(range, "spec").set("limits", row.path("limits"));
        applyDefaults("LimitRange", range);
        Set<String> objections;
        if (row.path("claim") instanceof ObjectNode claim) {
            objections = new LimitRangeValidator(range).validateClaim(claim);
        } else {
            ObjectNode pod = (ObjectNode) row.path("pod");
            applyDefaults("Pod", pod);
            ContainerDefaults.of(range).addTo(pod);
            objections = new LimitRangeValidator(range).validatePod(pod);
            JsonNode annotations = Json.at(pod, "metadata", "annotations");
            assertThat(Json.text(annotations, "kubernetes.io/limit-ranger"))
                    .isEqualTo(Json.text(row, "annotation"));
            for (String list : new String[] {"containers", "initContainers"}) {
                for (ObjectNode container : Json.objectsAt(pod, "spec", list)) {
                    checkResources(container, row.path("resources"));
                }
            }
        }
        assertThat(LimitRanger.text(objections)).isEqualTo(Json.text(row, "error"));
    }

    private static void checkResources(ObjectNode container, JsonNode expected) {
        ObjectNode desired = Json.object();
        desired.set("resources", expected.path(Json.text(container, "name")));
        for (String list : new String[] {"requests", "limits"}) {
            assertThat(EffectivePodResources.ofContainer(container, list))
                    .isEqualTo(EffectivePodResources.ofContainer(desired, list));
        }
    }

    private static void applyDefaults(String kind, ObjectNode object) {
        BuiltInKinds.kinds().all().stream()
                .filter(each -> each.kind().equals(kind) && each.group().isEmpty())
                .forEach(each -> ObjectValidation.applyDefaults(each, object));
    }
}
