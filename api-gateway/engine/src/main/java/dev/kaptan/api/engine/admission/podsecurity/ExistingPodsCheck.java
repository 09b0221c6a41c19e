package dev.kaptan.api.engine.admission.podsecurity;

import static java.util.stream.Collectors.joining;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.TreeMap;

/** Warns about the existing Pods of a Namespace that violate a new enforce level. */
final class ExistingPodsCheck {

    /** The maximum number of existing Pods to check, as in upstream. */
    private static final int MAX_PODS_CHECKED = 3000;

    /** A group of Pods with the same violations: the first Pod's name and the group's size. */
    private record ViolationGroup(String first, int size) {

        ViolationGroup and(ViolationGroup other) {
            return new ViolationGroup(
                    first.compareTo(other.first) < 0 ? first : other.first, size + other.size);
        }

        String shown(String reasons) {
            return switch (size) {
                case 1 -> first + ": " + reasons;
                case 2 -> first + " (and 1 other pod): " + reasons;
                default -> "%s (and %d other pods): %s".formatted(first, size - 1, reasons);
            };
        }
    }

    private ExistingPodsCheck() {}

    static List<String> warnings(String namespace, LevelVersion level, List<ObjectNode> pods) {
        List<ObjectNode> checked = prioritizePods(pods);
        var groups = new TreeMap<String, ViolationGroup>();
        for (ObjectNode pod : checked) {
            String reasons =
                    PodSecurityStandards.violations(level, pod).stream()
                            .map(PodSecurityViolation::reason)
                            .collect(joining(", "));
            if (!reasons.isEmpty()) {
                groups.merge(
                        reasons,
                        new ViolationGroup(Json.text(pod, "metadata", "name"), 1),
                        ViolationGroup::and);
            }
        }
        var warnings = new ArrayList<String>();
        if (checked.size() < pods.size()) {
            warnings.add(
                    "new PodSecurity enforce level only checked against the first %d of %d existing pods"
                            .formatted(checked.size(), pods.size()));
        }
        if (!groups.isEmpty()) {
            warnings.add(
                    "existing pods in namespace \"%s\" violate the new PodSecurity enforce level \"%s\""
                            .formatted(namespace, level));
        }
        groups.entrySet().stream()
                .map(group -> group.getValue().shown(group.getKey()))
                .sorted()
                .forEach(warnings::add);
        return warnings;
    }

    /**
     * Truncates the list to the limit, preferring one Pod per controller, because replicas are
     * alike.
     */
    private static List<ObjectNode> prioritizePods(List<ObjectNode> pods) {
        if (pods.size() <= MAX_PODS_CHECKED) {
            return pods;
        }
        var controllers = new HashSet<String>();
        var first = new ArrayList<ObjectNode>();
        var others = new ArrayList<ObjectNode>();
        for (ObjectNode pod : pods) {
            String controller = controller(pod);
            (controller.isEmpty() || controllers.add(controller) ? first : others).add(pod);
        }
        first.addAll(others);
        return first.subList(0, MAX_PODS_CHECKED);
    }

    private static String controller(ObjectNode pod) {
        return Json.objectsAt(pod, "metadata", "ownerReferences").stream()
                .filter(owner -> owner.path("controller").asBoolean(false))
                .map(owner -> Json.text(owner, "uid"))
                .findFirst()
                .orElse("");
    }
}
