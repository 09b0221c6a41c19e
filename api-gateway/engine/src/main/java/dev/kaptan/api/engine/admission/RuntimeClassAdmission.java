package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quota.ResourceAmounts;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Applies the overhead and scheduling settings of the RuntimeClass to new Pods. Rejects Pods whose
 * RuntimeClass does not exist, because another runtime could isolate them less.
 */
public final class RuntimeClassAdmission
        implements MutatingAdmissionPlugin, ValidatingAdmissionPlugin {

    private static final String OTHER_OVERHEAD =
            "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead";

    private final ResourceRegistry registry;

    public RuntimeClassAdmission(ResourceRegistry registry) {
        this.registry = registry;
    }

    @Override
    public String name() {
        return "RuntimeClass";
    }

    @Override
    public void mutate(AdmissionRequest request) {
        if (!isNewPod(request)) {
            return;
        }
        ObjectNode runtimeClass = runtimeClass(request);
        if (runtimeClass != null) {
            ObjectNode spec = Json.ensureObject(request.requireObject(), "spec");
            addOverhead(request, spec, Json.at(runtimeClass, "overhead", "podFixed"));
            addNodeSelector(request, spec, runtimeClass);
            addTolerations(spec, Json.at(runtimeClass, "scheduling", "tolerations"));
        }
    }

    @Override
    public void validate(AdmissionRequest request) {
        if (!isNewPod(request)) {
            return;
        }
        ObjectNode runtimeClass = runtimeClass(request);
        JsonNode overhead = Json.at(request.requireObject(), "spec", "overhead");
        if (runtimeClass != null && runtimeClass.path("overhead").isObject()) {
            if (!isSame(overhead, Json.at(runtimeClass, "overhead", "podFixed"))) {
                throw request.forbidden(OTHER_OVERHEAD);
            }
        } else if (overhead.isObject()) {
            throw request.forbidden(
                    "pod rejected: Pod Overhead set without corresponding RuntimeClass defined"
                            + " Overhead");
        }
    }

    private static boolean isNewPod(AdmissionRequest request) {
        return request.operation() == Operation.CREATE && request.isFor("", "pods");
    }

    /** Returns the Pod's RuntimeClass, or null if it specifies none. */
    private @Nullable ObjectNode runtimeClass(AdmissionRequest request) {
        String name = Json.text(request.requireObject(), "spec", "runtimeClassName");
        if (!request.requireObject().path("spec").hasNonNull("runtimeClassName")) {
            return null;
        }
        ClientNames.problem(name)
                .ifPresent(problem -> {
                    throw ApiException.unclassified(problem);
                });
        ServedResource classes = registry.current().find("node.k8s.io", "v1", "runtimeclasses");
        StoredObject found = classes == null ? null : classes.read(classes.key("", name));
        if (found == null) {
            throw request.forbidden("pod rejected: RuntimeClass \"%s\" not found".formatted(name));
        }
        return found.object();
    }

    private static void addOverhead(AdmissionRequest request, ObjectNode spec, JsonNode overhead) {
        if (!overhead.isObject()) {
            return;
        }
        if (!spec.path("overhead").isEmpty() && !isSame(spec.path("overhead"), overhead)) {
            throw request.forbidden(OTHER_OVERHEAD);
        }
        spec.set("overhead", overhead.deepCopy());
    }

    /** Compares quantities numerically, so {@code 0.1} equals {@code 100m}. */
    private static boolean isSame(JsonNode some, JsonNode other) {
        return ResourceAmounts.of(some).equals(ResourceAmounts.of(other));
    }

    private static void addNodeSelector(
            AdmissionRequest request, ObjectNode spec, ObjectNode runtimeClass) {
        JsonNode desired = Json.at(runtimeClass, "scheduling", "nodeSelector");
        for (var label : desired.properties()) {
            ObjectNode selector = Json.ensureObject(spec, "nodeSelector");
            String value = label.getValue().asString();
            String own = selector.path(label.getKey()).asString(value);
            if (!own.equals(value)) {
                throw request.forbidden(
                        "conflict: runtimeClass.scheduling.nodeSelector[%1$s] = %2$s;"
                                        .formatted(label.getKey(), value)
                                + " pod.spec.nodeSelector[%s] = %s".formatted(label.getKey(), own));
            }
            selector.put(label.getKey(), value);
        }
    }

    private static void addTolerations(ObjectNode spec, JsonNode desired) {
        for (JsonNode toleration : desired) {
            ArrayNode tolerations = spec.withArray("tolerations");
            if (tolerations.valueStream().noneMatch(toleration::equals)) {
                tolerations.add(toleration.deepCopy());
            }
        }
    }
}
