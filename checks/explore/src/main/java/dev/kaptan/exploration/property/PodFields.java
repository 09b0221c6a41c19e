package dev.kaptan.exploration.property;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.exploration.judge.Step;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The fields of Pods that many CRDs repeat under the same name, and values for them. */
final class PodFields {
    /**
     * @param shape a JSON pointer that the field's schema must have
     * @param value one that lets Pods run on any node
     */
    private record Known(Pattern name, String shape, JsonNode value) {
        Known(String name, String shape, String yaml) {
            this(Pattern.compile(name), shape, Yaml.parse(yaml.getBytes(StandardCharsets.UTF_8)));
        }
    }

    private static final String MAP = "/additionalProperties";

    private static final List<Known> KNOWN =
            List.of(
                    new Known(
                            "labels|annotations|pod(Labels|Annotations)",
                            MAP,
                            "{explored: 'true'}"),
                    new Known("nodeSelector", MAP, "{beta.kubernetes.io/os: linux}"),
                    new Known(
                            "tolerations",
                            "/items/properties/operator",
                            "[{key: explored, operator: Exists}]"),
                    new Known(
                            "env", "/items/properties/value", "[{name: EXPLORED, value: 'true'}]"),
                    new Known("imagePullSecrets", "/items/properties/name", "[{name: explored}]"),
                    new Known("resources", "/properties/claims", "{limits: {cpu: '3'}}"),
                    new Known(
                            "securityContext|(pod|container)SecurityContext",
                            "/properties/runAsUser",
                            "{runAsUser: 4321}"),
                    new Known("terminationGracePeriodSeconds", "/type", "47"),
                    new Known(
                            "affinity",
                            "/properties/nodeAffinity",
                            """
                            nodeAffinity:
                              preferredDuringSchedulingIgnoredDuringExecution:
                                - {weight: 1, preference: {matchExpressions: [{key: explored, operator: Exists}]}}
                            """),
                    new Known(
                            "topologySpreadConstraints",
                            "/items/properties/maxSkew",
                            "[{maxSkew: 1, topologyKey: explored, whenUnsatisfiable:"
                                    + " ScheduleAnyway}]"));

    private PodFields() {}

    static boolean isKnown(String name) {
        return name.matches("replicas|image")
                || KNOWN.stream().anyMatch(each -> each.name.matcher(name).matches());
    }

    /** Returns a value for a field that is not set. */
    static Optional<JsonNode> value(String name, JsonNode schema) {
        return KNOWN.stream()
                .filter(each ->
                        each.name.matcher(name).matches() && !schema.at(each.shape).isMissingNode())
                .map(Known::value)
                .findFirst();
    }

    /** Returns a value with which Pods never become ready. */
    static Optional<JsonNode> brokenValue(String name, JsonNode schema) {
        if (name.equals("image") && Json.text(schema, "type").equals("string")) {
            return Optional.of(StringNode.valueOf(Step.MISSING_IMAGE));
        }
        return name.equals("nodeSelector") && !schema.at(MAP).isMissingNode()
                ? Optional.of(Json.object().put("explored", "no-node"))
                : Optional.empty();
    }
}
