package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Map;

/**
 * Resolves the {@code priorityClassName} of new Pods to a priority value, like upstream's Priority
 * plugin.
 */
public final class PriorityAdmission implements MutatingAdmissionPlugin {

    private static final String PREEMPT = "PreemptLowerPriority";
    private static final Map<String, Integer> SYSTEM_CLASSES =
            Map.of("system-node-critical", 2_000_001_000, "system-cluster-critical", 2_000_000_000);

    /** The priority fields to set on a Pod. */
    private record ResolvedPriority(String className, int value, String preemptionPolicy) {
        static ResolvedPriority of(ObjectNode priorityClass) {
            String policy = Json.text(priorityClass, "preemptionPolicy");
            return new ResolvedPriority(
                    MetadataFields.name(priorityClass),
                    priorityClass.path("value").asInt(0),
                    policy.isEmpty() ? PREEMPT : policy);
        }
    }

    private static final ResolvedPriority NONE = new ResolvedPriority("", 0, PREEMPT);

    private final @Nullable ServedResource classes;

    public PriorityAdmission(ServedResources resources) {
        this.classes = resources.find("scheduling.k8s.io", "v1", "priorityclasses");
    }

    @Override
    public String name() {
        return "Priority";
    }

    @Override
    public void mutate(AdmissionRequest request) {
        if (!request.isFor("", "pods")) {
            return;
        }
        if (request.operation() == Operation.CREATE) {
            resolve(request, Json.ensureObject(request.requireObject(), "spec"));
        } else if (request.operation() == Operation.UPDATE && request.oldObject() != null) {
            keep(request.requireObject(), request.oldObject());
        }
    }

    private void resolve(AdmissionRequest request, ObjectNode spec) {
        String name = Json.text(spec, "priorityClassName");
        ResolvedPriority priority = name.isEmpty() ? globalDefault() : named(request, name);
        JsonNode given = spec.path("priority");
        if (given.isNumber() && given.asInt() != priority.value()) {
            throw request.forbidden(
                    "the integer value of priority (%d) must not be provided in pod spec; priority admission controller computed %d from the given PriorityClass name"
                            .formatted(given.asInt(), priority.value()));
        }
        JsonNode policy = spec.path("preemptionPolicy");
        if (policy.isString() && !policy.asString().equals(priority.preemptionPolicy())) {
            throw request.forbidden(
                    "the string value of PreemptionPolicy (%s) must not be provided in pod spec; priority admission controller computed %s from the given PriorityClass name"
                            .formatted(policy.asString(), priority.preemptionPolicy()));
        }
        if (!priority.className().isEmpty()) {
            spec.put("priorityClassName", priority.className());
        }
        spec.put("priority", priority.value());
        spec.put("preemptionPolicy", priority.preemptionPolicy());
    }

    private static void keep(ObjectNode pod, ObjectNode old) {
        ObjectNode spec = Json.ensureObject(pod, "spec");
        for (String field : new String[] {"priority", "preemptionPolicy"}) {
            JsonNode before = Json.at(old, "spec", field);
            if (!spec.has(field) && !before.isMissingNode()) {
                spec.set(field, before);
            }
        }
    }

    private ResolvedPriority named(AdmissionRequest request, String name) {
        Integer system = SYSTEM_CLASSES.get(name);
        if (system != null) {
            return new ResolvedPriority(name, system, PREEMPT);
        }
        StoredObject found = classes == null ? null : classes.readCached(classes.key("", name));
        if (found == null) {
            throw request.forbidden("no PriorityClass with name " + name + " was found");
        }
        return ResolvedPriority.of(found.object());
    }

    /**
     * Returns the priority of the global default PriorityClass, or the lowest if there are several.
     */
    private ResolvedPriority globalDefault() {
        ResolvedPriority usual = null;
        if (classes != null) {
            for (CachedObject object : classes.cache().withOwnWrites().all(classes.prefix(""))) {
                ObjectNode candidate = object.tree();
                if (candidate.path("globalDefault").asBoolean(false)
                        && (usual == null || candidate.path("value").asInt(0) < usual.value())) {
                    usual = ResolvedPriority.of(candidate);
                }
            }
        }
        return usual == null ? NONE : usual;
    }
}
