package dev.kaptan.api.model.release;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.schema.Schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Drops the fields of disabled features from an object that is written, like upstream's {@code
 * dropDisabledFields} functions. A feature that the stored object already uses is kept.
 */
public final class DisabledFields {

    private static final String CORE = "io.k8s.api.core.v1.";

    /** One use of a disabled feature in an object. */
    private record Use(FeatureGate gate, Runnable drop) {}

    private final KubernetesRelease release;
    private final ReleaseApi api;
    private final ObjectNode root;
    private final List<Use> uses = new ArrayList<>();

    private DisabledFields(KubernetesRelease release, ObjectNode root) {
        this.root = root;
        this.release = release;
        this.api = ReleaseApi.of(release);
    }

    /**
     * Modifies {@code object}.
     *
     * @param old the stored object; null for a create
     */
    public static void drop(
            KubernetesRelease release, Schema schema, ObjectNode object, @Nullable ObjectNode old) {
        List<Use> uses = find(release, schema, object);
        if (old != null && !uses.isEmpty()) {
            var kept =
                    find(release, schema, old).stream().map(Use::gate).collect(Collectors.toSet());
            uses.removeIf(use -> kept.contains(use.gate()));
        }
        uses.forEach(use -> use.drop().run());
    }

    private static List<Use> find(KubernetesRelease release, Schema schema, ObjectNode object) {
        var search = new DisabledFields(release, object);
        search.visit(object, schema);
        return search.uses;
    }

    /**
     * Visits nested values first, so that their fields are dropped before their parent is tidied.
     */
    private void visit(JsonNode value, @Nullable Schema schema) {
        if (schema == null) {
            return;
        }
        if (value instanceof ObjectNode object) {
            for (var field : object.properties()) {
                if (field.getValue().isContainer() && !isStatusOfTemplate(object, field.getKey())) {
                    Schema property = schema.property(field.getKey());
                    visit(
                            field.getValue(),
                            property == null ? schema.additionalProperties() : property);
                }
            }
            findDeclared(object, schema.definition());
            findIrregular(object, schema.definition());
        } else {
            value.forEach(element -> visit(element, schema.items()));
        }
    }

    /** Upstream drops nothing from the status of a StatefulSet's claim template. */
    @SuppressWarnings("ReferenceEquality")
    private boolean isStatusOfTemplate(ObjectNode owner, String field) {
        return field.equals("status") && owner != root && owner.has("spec");
    }

    private void findDeclared(ObjectNode object, String definition) {
        api.disabledFields(definition)
                .forEach((field, gate) -> {
                    if (object.has(field)) {
                        add(gate, () -> object.remove(field));
                    }
                });
    }

    /** Finds the features for which upstream drops more than one field, or only some values. */
    private void findIrregular(ObjectNode object, String definition) {
        switch (definition) {
            case CORE + "PodSpec" -> {
                findImageVolumes(object);
                findRestartPolicies(object);
            }
            case CORE + "Container" -> {
                if (object.path("lifecycle").has("stopSignal")
                        && object.path("lifecycle").size() == 1) {
                    add(FeatureGate.CONTAINER_STOP_SIGNALS, () -> object.remove("lifecycle"));
                }
            }
            case CORE + "PersistentVolumeClaim" -> {
                if (!Json.text(object, "spec", "dataSourceRef", "namespace").isEmpty()) {
                    add(
                            FeatureGate.CROSS_NAMESPACE_VOLUME_DATA_SOURCE,
                            () -> Json.ensureObject(object, "spec").remove("dataSourceRef"));
                }
            }
            default -> {}
        }
    }

    private void findImageVolumes(ObjectNode spec) {
        for (JsonNode volume : spec.path("volumes")) {
            if (volume.has("image")) {
                add(
                        FeatureGate.IMAGE_VOLUME,
                        () -> dropImageVolume(spec, Json.text(volume, "name")));
            }
        }
    }

    private static void dropImageVolume(ObjectNode spec, String name) {
        removeElements(
                spec,
                "volumes",
                volume -> volume.has("image") && Json.text(volume, "name").equals(name));
        for (String containers : List.of("initContainers", "containers", "ephemeralContainers")) {
            for (ObjectNode container : Json.objectsAt(spec, containers)) {
                removeElements(
                        container, "volumeMounts", mount -> Json.text(mount, "name").equals(name));
            }
        }
    }

    private static void removeElements(
            ObjectNode owner, String field, Predicate<JsonNode> unwanted) {
        if (owner.get(field) instanceof ArrayNode list && list.removeIf(unwanted).isEmpty()) {
            owner.remove(field);
        }
    }

    /** Without restart rules, only a sidecar has a restart policy of its own. */
    private void findRestartPolicies(ObjectNode spec) {
        Json.objectsAt(spec, "containers").forEach(this::findRestartPolicy);
        for (ObjectNode container : Json.objectsAt(spec, "initContainers")) {
            if (!Json.text(container, "restartPolicy").equals("Always")) {
                findRestartPolicy(container);
            }
        }
    }

    private void findRestartPolicy(ObjectNode container) {
        if (container.has("restartPolicy")) {
            add(FeatureGate.CONTAINER_RESTART_RULES, () -> container.remove("restartPolicy"));
        }
    }

    private void add(FeatureGate gate, Runnable drop) {
        if (!release.enables(gate)) {
            uses.add(new Use(gate, drop));
        }
    }
}
