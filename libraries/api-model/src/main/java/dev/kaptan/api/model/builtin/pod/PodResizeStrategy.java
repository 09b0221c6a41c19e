package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.SubresourceStrategy;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.TreeSet;

/**
 * The strategy for {@code pods/resize} (KEP-1287), which changes the CPU, memory and resize policy
 * of running containers.
 */
final class PodResizeStrategy implements SubresourceStrategy {

    private static final List<String> LISTS = List.of("containers", "initContainers");
    private static final List<String> RESIZED = List.of("resources", "resizePolicy");
    private static final List<String> MUTABLE = List.of("cpu", "memory");

    @Override
    public void prepare(ObjectNode pod, ObjectNode old) {
        ObjectNode desired = pod.deepCopy();
        PodSubresourceStrategies.resetToOld(pod, old);
        for (String list : LISTS) {
            for (ObjectNode container : Json.objectsAt(pod, "spec", list)) {
                if (list.equals("containers") || isSidecar(container)) {
                    resize(container, Json.objectsAt(desired, "spec", list));
                }
            }
        }
        KindStrategySupport.bumpGenerationIfChanged(pod, old);
    }

    private static boolean isSidecar(ObjectNode container) {
        return Json.text(container, "restartPolicy").equals("Always");
    }

    private static void resize(ObjectNode container, List<ObjectNode> desired) {
        desired.stream()
                .filter(each -> each.path("name").equals(container.path("name")))
                .findFirst()
                .ifPresent(each ->
                        RESIZED.forEach(
                                field -> KindStrategySupport.restoreField(container, each, field)));
    }

    @Override
    public List<Cause> validate(ObjectNode pod, ObjectNode old) {
        var errors = new FieldErrors();
        errors.addAll(PodSubresourceStrategies.newErrors(pod, old));
        if (!errors.causes().isEmpty()) {
            return errors.causes();
        }
        if (!nodeCanResize(old)) {
            errors.forbidden("spec", "Pod running on node without support for resize");
        }
        if (PodQos.of(pod) != PodQos.of(old)) {
            errors.invalid(
                    "spec",
                    Json.text(old, "status", "qosClass"),
                    "Pod QOS Class may not change as a result of resizing");
        }
        for (String list : LISTS) {
            List<ObjectNode> containers = Json.objectsAt(pod, "spec", list);
            List<ObjectNode> before = Json.objectsAt(old, "spec", list);
            for (int i = 0; i < containers.size(); i++) {
                String path = "spec.%s[%d].resources".formatted(list, i);
                compare(
                        containers.get(i).path("resources"),
                        before.get(i).path("resources"),
                        path,
                        errors);
            }
        }
        return errors.causes();
    }

    /**
     * Returns whether the kubelet supports resizing. Such a kubelet reports {@code resources} in
     * the status of running containers.
     */
    private static boolean nodeCanResize(ObjectNode pod) {
        return Json.objectsAt(pod, "status", "containerStatuses").stream()
                .filter(status -> Json.at(status, "state", "running").isObject())
                .findFirst()
                .map(status -> status.has("resources"))
                .orElse(true);
    }

    private static void compare(JsonNode now, JsonNode before, String path, FieldErrors errors) {
        for (String part : List.of("limits", "requests")) {
            var names = new TreeSet<>(before.path(part).propertyNames());
            names.addAll(now.path(part).propertyNames());
            for (String name : names) {
                JsonNode value = now.path(part).path(name);
                JsonNode earlier = before.path(part).path(name);
                if (SemanticEquality.isEqual(value, earlier)) {
                    continue;
                }
                if (!MUTABLE.contains(name)) {
                    errors.forbidden("spec", "only cpu and memory resources are mutable");
                } else if (value.isMissingNode()) {
                    errors.forbidden(
                            path + "." + part, "resource %s cannot be removed".formatted(part));
                }
            }
        }
        if (!SemanticEquality.isEqual(now.path("claims"), before.path("claims"))) {
            errors.forbidden("spec", "only cpu and memory resources are mutable");
        }
    }
}
