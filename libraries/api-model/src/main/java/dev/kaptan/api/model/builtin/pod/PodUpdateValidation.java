package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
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

    static List<Cause> validate(ObjectNode pod, ObjectNode old) {
        Field field = Field.of(pod);
        FieldErrors errors = field.errors();
        PodAnnotations.validateUpdate(
                field.get("metadata", "annotations"), Field.of(old).get("metadata", "annotations"));
        PodCreateValidation.validateAnyWrite(field);
        ObjectNode spec = Json.ensureObject(pod.deepCopy(), "spec");
        ObjectNode before = Json.ensureObject(old.deepCopy(), "spec");

        for (String list : List.of("containers", "initContainers")) {
            if (spec.path(list).size() != before.path(list).size()) {
                errors.forbidden("spec." + list, "pod updates may not add or remove containers");
                return errors.causes();
            }
        }
        validateDeadline(spec, before, errors);
        validateTolerations(spec, before, errors);
        validateSchedulingGates(spec, before, errors);
        if (before.has("schedulingGates")) {
            validateGatedPlacement(new Field(spec, "spec", errors), Field.of(before));
            revertPlacement(spec, before);
        }
        revertMutableFields(spec, before);
        if (!SemanticEquality.isEqual(spec, before)) {
            errors.forbidden(
                    "spec",
                    UPDATE_FORBIDDEN_MESSAGE
                            + "\nchanged: "
                            + String.join(", ", changedFields(spec, before))
                            + "\n");
        }
        return errors.causes();
    }

    private static void validateDeadline(JsonNode spec, JsonNode old, FieldErrors errors) {
        if (!old.has("activeDeadlineSeconds")) {
            return;
        }
        long before = old.path("activeDeadlineSeconds").asLong(0);
        if (!spec.has("activeDeadlineSeconds")) {
            errors.invalidValue(
                    "spec.activeDeadlineSeconds",
                    "null",
                    "must not update from a positive integer to nil value");
        } else if (spec.path("activeDeadlineSeconds").asLong(0) > before) {
            errors.invalid(
                    "spec.activeDeadlineSeconds",
                    spec.path("activeDeadlineSeconds").asLong(0),
                    "must be less than or equal to previous value");
        }
    }

    private static void validateTolerations(JsonNode spec, JsonNode old, FieldErrors errors) {
        List<ObjectNode> now = Json.objectsAt(spec, "tolerations");
        for (ObjectNode toleration : Json.objectsAt(old, "tolerations")) {
            boolean kept =
                    now.stream()
                            .anyMatch(each ->
                                    withoutTolerationSeconds(each)
                                            .equals(withoutTolerationSeconds(toleration)));
            if (!kept) {
                errors.forbidden(
                        "spec.tolerations",
                        "existing toleration can not be modified except its tolerationSeconds");
                return;
            }
        }
    }

    private static ObjectNode withoutTolerationSeconds(ObjectNode toleration) {
        return toleration.deepCopy().without("tolerationSeconds");
    }

    private static void validateSchedulingGates(JsonNode spec, JsonNode old, FieldErrors errors) {
        Set<JsonNode> before = Set.copyOf(Json.objectsAt(old, "schedulingGates"));
        for (Field gate : new Field(spec, "spec", errors).get("schedulingGates").items()) {
            if (!before.contains(gate.value())) {
                gate.get("name")
                        .forbidden(
                                "only deletion is allowed, but found new scheduling gate '%s'"
                                        .formatted(gate.get("name").text()));
            }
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
        if (!before.isEmpty() && before.size() != terms.value().size()) {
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
