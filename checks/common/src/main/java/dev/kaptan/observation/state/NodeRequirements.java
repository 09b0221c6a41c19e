package dev.kaptan.observation.state;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The labels and extended resources that a Pod asks of its node.
 *
 * @param labels the values that each label may have; none if any will do
 */
public record NodeRequirements(Map<String, List<String>> labels, Set<String> resources) {
    /** Labels that identify a node, or that it cannot have with another value. */
    private static final Set<String> FIXED =
            Set.of("kubernetes.io/hostname", "kubernetes.io/os", "beta.kubernetes.io/os");

    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

    public static final NodeRequirements NONE = new NodeRequirements(Map.of(), Set.of());

    public NodeRequirements {
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
        resources = Collections.unmodifiableSet(new TreeSet<>(resources));
    }

    /** Reads a Pod's spec. Of several node selector terms, only the first counts. */
    public static NodeRequirements of(JsonNode spec) {
        var labels = new HashMap<String, List<String>>();
        Stream.of(
                        spec.path("topologySpreadConstraints"),
                        Json.at(spec, "affinity", "podAffinity", REQUIRED))
                .flatMap(JsonNode::valueStream)
                .forEach(each -> labels.put(Json.text(each, "topologyKey"), List.of()));
        for (var each :
                Json.at(spec, "affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms")
                        .path(0)
                        .path("matchExpressions")) {
            if (Json.text(each, "operator").matches("In|Exists")) {
                labels.put(Json.text(each, "key"), Json.strings(each.path("values")));
            }
        }
        spec.path("nodeSelector")
                .forEachEntry((key, value) -> labels.put(key, List.of(value.asString(""))));
        labels.keySet().removeAll(FIXED);
        return new NodeRequirements(
                labels,
                Stream.of("initContainers", "containers")
                        .flatMap(field -> spec.path(field).valueStream())
                        .flatMap(each ->
                                Json.at(each, "resources", "limits").propertyNames().stream())
                        .filter(name -> name.contains("/") || name.startsWith("hugepages-"))
                        .collect(Collectors.toSet()));
    }

    /** Returns the requirements of both. Where they name the same label, these apply. */
    public NodeRequirements and(NodeRequirements other) {
        var all = new HashMap<>(other.labels);
        all.putAll(labels);
        return new NodeRequirements(
                all,
                Stream.concat(resources.stream(), other.resources.stream())
                        .collect(Collectors.toSet()));
    }

    public boolean isEmpty() {
        return labels.isEmpty() && resources.isEmpty();
    }

    /**
     * Returns the requirements that a Node does not meet.
     *
     * @param otherValues whether to include a label that it has with another value
     */
    public NodeRequirements unmetBy(JsonNode node, boolean otherValues) {
        var own = Json.at(node, "metadata", "labels");
        var unmet = new HashMap<>(labels);
        unmet.entrySet()
                .removeIf(each ->
                        own.has(each.getKey())
                                && (!otherValues
                                        || each.getValue().isEmpty()
                                        || each.getValue()
                                                .contains(Json.text(own, each.getKey()))));
        return new NodeRequirements(
                unmet,
                resources.stream()
                        .filter(name -> !Json.at(node, "status", "allocatable").has(name))
                        .collect(Collectors.toSet()));
    }

    /** Returns the JSON merge patch of a Node's {@code status} subresource that meets them. */
    public ObjectNode patchFor(JsonNode node) {
        var patch = Json.object();
        var added = patch.putObject("metadata").putObject("labels");
        labels.forEach((key, values) ->
                added.put(
                        key,
                        values.isEmpty()
                                ? Json.text(node, "metadata", "name")
                                : values.getFirst()));
        var amounts = Json.object();
        resources.forEach(
                name -> amounts.put(name, name.startsWith("hugepages-") ? "64Gi" : "1000"));
        patch.putObject("status").set("capacity", amounts).set("allocatable", amounts);
        return patch;
    }

    /** Returns a sentence for each requirement. */
    public List<String> describe() {
        return Stream.concat(
                        labels.entrySet().stream()
                                .map(each ->
                                        "Nodes have the label %s%s."
                                                .formatted(
                                                        each.getKey(),
                                                        each.getValue().isEmpty()
                                                                ? ""
                                                                : "="
                                                                        + each.getValue()
                                                                                .getFirst())),
                        resources.stream().map("Nodes have enough %s."::formatted))
                .toList();
    }

    /** Returns the requirements without those for some label keys. */
    public NodeRequirements withoutLabels(Set<String> keys) {
        var others = new HashMap<>(labels);
        others.keySet().removeAll(keys);
        return new NodeRequirements(others, resources);
    }
}
