package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.TreeSet;

/** Validates updates of an existing Pod as upstream does. */
final class PodUpdateValidation {

    private static final String UPDATE_FORBIDDEN_MESSAGE =
            "pod updates may not change fields other than"
                + " `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations`"
                + " (only additions to existing tolerations),`spec.terminationGracePeriodSeconds`"
                + " (allow it to be set to 1 if it was previously negative)";

    private static final String MIRROR_POD_ANNOTATION = "kubernetes.io/config.mirror";

    private PodUpdateValidation() {}

    static List<Cause> validate(ObjectNode pod, ObjectNode old) {
        var errors = new FieldErrors();
        validateMirrorPodAnnotation(pod, old, errors);
        ObjectNode spec = Json.ensureObject(pod.deepCopy(), "spec");
        ObjectNode before = Json.ensureObject(old.deepCopy(), "spec");
        PodSpecValidation.validate(spec, "spec", errors);
        for (String list : List.of("containers", "initContainers")) {
            if (spec.path(list).size() != before.path(list).size()) {
                errors.forbidden("spec." + list, "pod updates may not add or remove containers");
                return errors.causes();
            }
        }
        validateDeadline(spec, before, errors);
        validateTolerations(spec, before, errors);
        validateSchedulingGates(spec, before, errors);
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

    /**
     * The mirror Pod annotation cannot be added, changed or removed, because nodes do not run
     * mirror Pods.
     */
    private static void validateMirrorPodAnnotation(
            ObjectNode pod, ObjectNode old, FieldErrors errors) {
        JsonNode now = Json.at(pod, "metadata", "annotations", MIRROR_POD_ANNOTATION);
        JsonNode before = Json.at(old, "metadata", "annotations", MIRROR_POD_ANNOTATION);
        if (!now.equals(before)) {
            errors.forbidden(
                    "metadata.annotations[" + MIRROR_POD_ANNOTATION + "]",
                    before.isMissingNode()
                            ? "may not add mirror pod annotation"
                            : "may not remove or update mirror pod annotation");
        }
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
        for (ObjectNode gate : Json.objectsAt(spec, "schedulingGates")) {
            if (!Json.objectsAt(old, "schedulingGates").contains(gate)) {
                errors.forbidden(
                        "spec.schedulingGates",
                        "only deletion is allowed, but found new scheduling gate '%s'"
                                .formatted(gate.path("name").asString("")));
            }
        }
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

    static List<Cause> validateStatus(ObjectNode pod, ObjectNode old) {
        var errors = new FieldErrors();
        validateMirrorPodAnnotation(pod, old, errors);
        String nominated = Json.text(pod, "status", "nominatedNodeName");
        if (!nominated.isEmpty()) {
            errors.invalid(
                    "status.nominatedNodeName", nominated, NameValidation.dnsSubdomain(nominated));
        }
        String policy = Json.text(old, "spec", "restartPolicy");
        if (!policy.equals("Always") && !ContainerRestartRules.mayRestartAll(old.path("spec"))) {
            validateStateTransitions(pod, old, "containerStatuses", "containers", errors);
            validateStateTransitions(pod, old, "initContainerStatuses", "initContainers", errors);
        }
        return errors.causes();
    }

    /** A terminated container that will not be restarted must stay terminated. */
    private static void validateStateTransitions(
            ObjectNode pod, ObjectNode old, String list, String specs, FieldErrors errors) {
        String policy = Json.text(old, "spec", "restartPolicy");
        List<ObjectNode> statuses = Json.objectsAt(pod, "status", list);
        for (ObjectNode before : Json.objectsAt(old, "status", list)) {
            JsonNode ended = Json.at(before, "state", "terminated");
            int code = ended.path("exitCode").asInt(0);
            boolean mayRestart =
                    Json.objectsAt(old, "spec", specs).stream()
                            .filter(each -> each.path("name").equals(before.path("name")))
                            .anyMatch(each ->
                                    ContainerRestartRules.restartsAfter(each, policy, code));
            for (int i = 0; ended.isObject() && !mayRestart && i < statuses.size(); i++) {
                JsonNode now = statuses.get(i);
                boolean same = now.path("name").equals(before.path("name"));
                if (same && !Json.at(now, "state", "terminated").isObject()) {
                    errors.forbidden(
                            "status." + list + "[" + i + "].state",
                            "may not be transitioned to non-terminated state");
                }
            }
        }
    }
}
