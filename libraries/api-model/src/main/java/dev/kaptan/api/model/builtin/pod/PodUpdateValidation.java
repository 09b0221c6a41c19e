package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Validates updates of an existing Pod as upstream does. */
final class PodUpdateValidation {

    private static final String UPDATE_FORBIDDEN_MESSAGE =
            "pod updates may not change fields other than"
                + " `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations`"
                + " (only additions to existing tolerations),`spec.terminationGracePeriodSeconds`"
                + " (allow it to be set to 1 if it was previously negative)";

    private PodUpdateValidation() {}

    static void validate(Field pod, Field old) {
        PodAnnotations.validateUpdate(
                pod.get("metadata", "annotations"), old.get("metadata", "annotations"));
        PodCreateValidation.validateAnyWrite(pod);
        Field spec = pod.get("spec");
        Field before = old.get("spec");
        for (String list : List.of("containers", "initContainers")) {
            if (spec.get(list).size() != before.get(list).size()) {
                spec.get(list).forbidden("pod updates may not add or remove containers");
                return;
            }
        }
        validateDeadline(spec.get("activeDeadlineSeconds"), before.get("activeDeadlineSeconds"));
        validateTolerations(spec.get("tolerations"), before.get("tolerations"));
        validateSchedulingGates(spec.get("schedulingGates"), before.get("schedulingGates"));
        ObjectNode reverted = Json.ensureObject(pod.object().deepCopy(), "spec");
        ObjectNode stored = Json.ensureObject(old.object().deepCopy(), "spec");
        if (before.has("schedulingGates")) {
            validateGatedPlacement(spec, before);
            revertPlacement(reverted, stored);
        }
        revertMutableFields(reverted, stored);
        if (!SemanticEquality.isEqual(reverted, stored)) {
            String changed = String.join(", ", changedFields(reverted, stored));
            spec.forbidden(UPDATE_FORBIDDEN_MESSAGE + "\nchanged: " + changed + "\n");
        }
    }

    private static void validateDeadline(Field deadline, Field old) {
        if (old.isSet()) {
            deadline.invalidIf(
                    !deadline.isSet(), "must not update from a positive integer to nil value");
            deadline.invalidIf(
                    deadline.isSet() && deadline.number() > old.number(),
                    "must be less than or equal to previous value");
        }
    }

    private static void validateTolerations(Field tolerations, Field old) {
        tolerations.forbiddenIf(
                !withoutTolerationSeconds(tolerations).containsAll(withoutTolerationSeconds(old)),
                "existing toleration can not be modified except its tolerationSeconds");
    }

    private static List<ObjectNode> withoutTolerationSeconds(Field tolerations) {
        return tolerations.items().stream()
                .map(each -> each.object().deepCopy().without("tolerationSeconds"))
                .toList();
    }

    private static void validateSchedulingGates(Field gates, Field old) {
        Set<JsonNode> before = Set.copyOf(Json.objectsAt(old.value()));
        for (Field gate : gates.items()) {
            Field name = gate.get("name");
            name.forbiddenIf(
                    !before.contains(gate.value()),
                    "only deletion is allowed, but found new scheduling gate '%s'"
                            .formatted(name.text()));
        }
    }

    /** The node selector and required node affinity of a gated Pod may be narrowed (KEP-3838). */
    private static void validateGatedPlacement(Field spec, Field old) {
        Field selector = spec.get("nodeSelector");
        selector.invalidIf(
                old.get("nodeSelector").keys().stream()
                        .anyMatch(key ->
                                selector.key(key).differsFrom(old.get("nodeSelector").key(key))),
                "only additions to spec.nodeSelector are allowed (no mutations or deletions)");
        String[] path = {
            "affinity",
            "nodeAffinity",
            "requiredDuringSchedulingIgnoredDuringExecution",
            "nodeSelectorTerms"
        };
        Field terms = spec.get(path);
        JsonNode before = old.get(path).value();
        if (!before.isEmpty() && before.size() != terms.size()) {
            terms.invalid("no additions/deletions to non-empty NodeSelectorTerms list are allowed");
            return;
        }
        for (int i = 0; i < before.size(); i++) {
            terms.item(i)
                    .invalidIf(
                            !narrows(terms.item(i).value(), before.get(i)),
                            "only additions are allowed (no mutations or deletions)");
        }
    }

    /** An empty term selects no node, so nothing may be added to it. */
    private static boolean narrows(JsonNode term, JsonNode old) {
        return old.isEmpty()
                ? term.isEmpty()
                : old.propertyStream()
                        .allMatch(list ->
                                term.path(list.getKey())
                                        .valueStream()
                                        .limit(list.getValue().size())
                                        .toList()
                                        .equals(list.getValue().valueStream().toList()));
    }

    private static void revertPlacement(ObjectNode spec, ObjectNode old) {
        copy(spec, old, "nodeSelector");
        copy(
                Json.ensureObject(spec, "affinity"),
                Json.ensureObject(old, "affinity"),
                "nodeAffinity");
    }

    /**
     * Copies the mutable fields from {@code old} to {@code spec}, so that any remaining difference
     * is forbidden.
     */
    private static void revertMutableFields(ObjectNode spec, ObjectNode old) {
        for (String list : List.of("containers", "initContainers")) {
            List<ObjectNode> containers = Json.objectsAt(spec, list);
            for (int i = 0; i < containers.size(); i++) {
                copy(containers.get(i), (ObjectNode) old.path(list).get(i), "image");
            }
        }
        for (String field : List.of("activeDeadlineSeconds", "tolerations", "schedulingGates")) {
            copy(spec, old, field);
        }
        boolean wasNegative = old.path("terminationGracePeriodSeconds").asLong(0) < 0;
        if (wasNegative && spec.path("terminationGracePeriodSeconds").asLong(0) == 1) {
            copy(spec, old, "terminationGracePeriodSeconds");
        }
    }

    private static void copy(ObjectNode to, ObjectNode from, String field) {
        JsonNode value = from.get(field);
        if (value == null) {
            to.remove(field);
        } else {
            to.set(field, value);
        }
    }

    private static TreeSet<String> changedFields(ObjectNode spec, ObjectNode old) {
        var names = new TreeSet<String>();
        spec.propertyNames().forEach(names::add);
        old.propertyNames().forEach(names::add);
        names.removeIf(name -> SemanticEquality.isEqual(spec.path(name), old.path(name)));
        return names;
    }
}
