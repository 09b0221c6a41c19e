package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.SubresourceStrategy;
import dev.kaptan.api.model.quota.PodQos;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The strategy for {@code pods/resize} (KEP-1287), which changes the CPU, memory and resize policy
 * of running containers.
 */
record PodResizeStrategy(KubernetesRelease release) implements SubresourceStrategy {
    private static final List<String> LISTS = List.of("containers", "initContainers");
    private static final List<String> RESIZED = List.of("resources", "resizePolicy");
    private static final List<String> MUTABLE = List.of("cpu", "memory");

    /** A request with other containers is left as it is, for validation to reject. */
    @Override
    public void prepare(ObjectNode pod, ObjectNode old) {
        if (LISTS.stream().anyMatch(list -> !names(pod, list).equals(names(old, list)))) {
            return;
        }
        ObjectNode desired = Json.ensureObject(pod, "spec");
        PodSubresourceStrategies.resetToOld(pod, old);
        for (String list : LISTS) {
            List<ObjectNode> containers = Json.objectsAt(pod, "spec", list);
            for (int i = 0; i < containers.size(); i++) {
                for (String field : RESIZED) {
                    KindStrategySupport.restoreField(
                            containers.get(i), (ObjectNode) desired.get(list).get(i), field);
                }
            }
        }
        if (resizesPods()) {
            KindStrategySupport.restoreField(Json.ensureObject(pod, "spec"), desired, "resources");
        }
        if (release.enables(FeatureGate.POD_LEVEL_RESOURCES_FIX_DEFAULTING)) {
            PodLevelResources.keepIfUnset(pod, old);
            PodLevelResources.applyDefaults(Json.ensureObject(pod, "spec"));
        }
        KindStrategySupport.bumpGenerationIfChanged(pod, old);
    }

    private boolean resizesPods() {
        return release.enables(FeatureGate.IN_PLACE_POD_LEVEL_RESOURCES_VERTICAL_SCALING);
    }

    private static List<String> names(ObjectNode pod, String list) {
        return Json.objectsAt(pod, "spec", list).stream()
                .map(container -> Json.text(container, "name"))
                .toList();
    }

    @Override
    public void validate(Field pod, Field old) {
        Field spec = pod.get("spec");
        Field before = old.get("spec");
        String obstacle = obstacle(pod.object(), old.object());
        if (!obstacle.isEmpty()) {
            spec.reportedAt("[]").forbidden(obstacle);
            return;
        }
        PodSubresourceStrategies.reportNewErrors(pod, old);
        if (!nodeCanResize(old.object())) {
            spec.forbidden("Pod running on node without support for resize");
        }
        if (PodQos.of(pod.object()) != PodQos.of(old.object())) {
            spec.invalid(
                    old.get("status", "qosClass").text(),
                    "Pod QOS Class may not change as a result of resizing");
        }
        LISTS.forEach(list -> compareContainers(spec.get(list), before.get(list)));
        comparePodLevel(spec, before.get("resources"));
    }

    private static void comparePodLevel(Field spec, Field before) {
        Field resources = spec.get("resources");
        if (before.isSet() && !resources.isSet()) {
            resources.forbidden("pod-level resources cannot be removed");
        } else if (changesOthers(resources, before, "pod-level resource")) {
            spec.forbidden("only cpu and memory resources are mutable at pod-level");
        }
    }

    /** Returns why the Pod cannot be resized at all, or an empty string. */
    private String obstacle(ObjectNode pod, ObjectNode old) {
        if (!resizesPods()
                && (PodLevelResources.isUsed(old.path("spec"))
                        || PodLevelResources.isUsed(pod.path("spec")))) {
            return "resize of pods with pod-level resources is forbidden when"
                    + " InPlacePodLevelResourcesVerticalScalingEnabled feature gate is disabled";
        }
        if (Json.at(old, "metadata", "annotations").has(PodAnnotations.MIRROR)) {
            return "static pods cannot be resized";
        }
        return Containers.isWindows(Field.of(old).get("spec"))
                ? "windows pods cannot be resized"
                : "";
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

    private void compareContainers(Field containers, Field before) {
        if (containers.size() != before.size()) {
            containers.forbidden(
                    containers.path().substring("spec.".length())
                            + " may not be added or removed on resize");
            return;
        }
        for (int i = 0; i < before.size(); i++) {
            Field container = containers.item(i);
            if (container.get("name").differsFrom(before.item(i).get("name"))) {
                container
                        .get("name")
                        .forbidden("containers may not be renamed or reordered on resize");
            } else if (isResizable(container)) {
                compare(container, before.item(i));
            } else if (container.differsFrom(before.item(i))) {
                container
                        .reportedAt("spec")
                        .forbidden("resources for non-sidecar init containers are immutable");
            }
        }
    }

    private boolean isResizable(Field container) {
        return container.path().startsWith("spec.containers")
                || container.get("restartPolicy").is("Always")
                || release.enables(FeatureGate.IN_PLACE_POD_VERTICAL_SCALING_INIT_CONTAINERS);
    }

    private static void compare(Field container, Field before) {
        boolean othersChanged =
                changesOthers(container.get("resources"), before.get("resources"), "resource");
        if (container.path().startsWith("spec.containers")) {
            container
                    .reportedAt("spec")
                    .forbiddenIf(othersChanged, "only cpu and memory resources are mutable");
            return;
        }
        container.forbiddenIf(
                othersChanged,
                "only cpu and memory resources for init or sidecar containers are mutable");
        container.forbiddenIf(
                !container.get("restartPolicy").is("Always")
                        && container.differsFrom(before)
                        && container.get("resizePolicy").items().stream()
                                .anyMatch(policy ->
                                        policy.get("restartPolicy").is("RestartContainer")),
                "non-sidecar init containers with a resize policy of RestartContainer cannot be"
                        + " resized");
    }

    /** Reports removed amounts, and returns whether anything but CPU and memory has changed. */
    private static boolean changesOthers(Field resources, Field before, String noun) {
        boolean othersChanged = resources.get("claims").differsFrom(before.get("claims"));
        for (String part : List.of("limits", "requests")) {
            Field amounts = resources.get(part);
            if (!amounts.keys().containsAll(before.get(part).keys())) {
                amounts.forbidden("%s %s cannot be removed".formatted(noun, part));
            }
            othersChanged |=
                    amounts.keys().stream()
                            .anyMatch(name ->
                                    !MUTABLE.contains(name)
                                            && amounts.key(name)
                                                    .differsFrom(before.get(part).key(name)));
        }
        return othersChanged;
    }
}
