package dev.kaptan.api.engine.extension.metrics;

import dev.kaptan.api.engine.extension.crd.VirtualKindFactory;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.rule.ValidationRuleCompiler;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Defines the NodeMetrics and PodMetrics kinds, which upstream's published model lacks. */
public final class MetricsKinds {
    static final String GROUP = "metrics.k8s.io";

    private static final String USAGE =
            """
            {"type": "object", "description": "The memory usage is the memory working set.",
             "additionalProperties": {"x-kubernetes-int-or-string": true,
                                      "anyOf": [{"type": "integer"}, {"type": "string"}]}}
            """;

    private static final String TIMES =
            """
            "timestamp": {"type": "string", "format": "date-time",
                          "description": "The end of the interval that was measured."},
            "window": {"type": "string", "description": "The length of the interval."}
            """;

    private MetricsKinds() {}

    public static List<Kind> all(KubernetesRelease release, ValidationRuleCompiler rules) {
        var versions =
                release.isAtLeast(KubernetesRelease.V1_37)
                        ? List.of("v1", "v1beta1")
                        : List.of("v1beta1");
        return versions.stream().flatMap(version -> of(version, rules).stream()).toList();
    }

    private static List<Kind> of(String version, ValidationRuleCompiler rules) {
        return List.of(
                VirtualKindFactory.of(
                        GROUP,
                        version,
                        names("NodeMetrics", "nodes"),
                        false,
                        schema("\"usage\": " + USAGE),
                        rules),
                VirtualKindFactory.of(
                        GROUP,
                        version,
                        names("PodMetrics", "pods"),
                        true,
                        schema(
                                """
                                "containers": {"type": "array", "items": {"type": "object",
                                  "properties": {"name": {"type": "string"}, "usage": %s}}}
                                """
                                        .formatted(USAGE)),
                        rules));
    }

    private static ObjectNode names(String kind, String plural) {
        return Json.object()
                .put("kind", kind)
                .put("listKind", kind + "List")
                .put("plural", plural)
                .put("singular", "");
    }

    private static ObjectNode schema(String usage) {
        return Json.parseObject(
                ("{\"type\": \"object\", \"properties\": {" + TIMES + "," + usage + "}}")
                        .getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }
}
