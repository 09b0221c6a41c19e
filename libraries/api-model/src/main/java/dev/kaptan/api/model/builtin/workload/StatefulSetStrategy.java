package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.builtin.claim.PersistentVolumeClaimValidation;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;

/** StatefulSets, as upstream's registry/apps/statefulset treats them. */
public final class StatefulSetStrategy extends WorkloadStrategy {

    private static final List<String> CHANGEABLE =
            List.of(
                    "replicas",
                    "ordinals",
                    "template",
                    "updateStrategy",
                    "revisionHistoryLimit",
                    "persistentVolumeClaimRetentionPolicy",
                    "minReadySeconds");

    /** Pods take their host names from it. */
    @Override
    public List<String> nameObjections(String name) {
        return NameValidation.dnsLabel(name);
    }

    @Override
    void ownDefaults(ObjectNode spec) {
        ObjectNode strategy = Json.ensureObject(spec, "updateStrategy");
        if (strategy.path("type").asString("").isEmpty()) {
            strategy.put("type", "RollingUpdate");
            Json.ensureObject(strategy, "rollingUpdate");
        }
        if (strategy.get("rollingUpdate") instanceof ObjectNode rolling
                && strategy.path("type").asString("").equals("RollingUpdate")
                && !rolling.has("partition")) {
            rolling.put("partition", 0);
        }
        for (ObjectNode claim : Json.objectsAt(spec, "volumeClaimTemplates")) {
            claim.put("apiVersion", "v1").put("kind", "PersistentVolumeClaim");
            ObjectNode status = Json.ensureObject(claim, "status");
            if (!status.has("phase")) {
                status.put("phase", "Pending");
            }
        }
    }

    @Override
    public void prepareForCreate(ObjectNode set) {
        super.prepareForCreate(set);
        Json.ensureObject(set, "status").put("replicas", 0).put("availableReplicas", 0);
    }

    @Override
    void ownRules(ObjectNode set, FieldErrors errors) {
        JsonNode spec = set.path("spec");
        errors.negative("spec.minReadySeconds", spec.path("minReadySeconds").asLong(0));
        String service = spec.path("serviceName").asString("");
        if (!service.isEmpty()) {
            errors.invalid("spec.serviceName", service, NameValidation.dnsLabel(service));
        }
        List<ObjectNode> claims = Json.objectsAt(spec, "volumeClaimTemplates");
        for (int i = 0; i < claims.size(); i++) {
            PersistentVolumeClaimValidation.spec(
                    claims.get(i).path("spec"),
                    "spec.volumeClaimTemplates[" + i + "].spec",
                    errors);
        }
        errors.negative("spec.ordinals.start", spec.path("ordinals").path("start").asLong(0));
        JsonNode strategy = spec.path("updateStrategy");
        JsonNode rolling = strategy.path("rollingUpdate");
        if (strategy.path("type").asString("").equals("OnDelete") && rolling.isObject()) {
            errors.invalidValue(
                    "spec.updateStrategy.rollingUpdate",
                    rolling,
                    "only allowed for updateStrategy 'RollingUpdate'");
        }
        errors.negative(
                "spec.updateStrategy.rollingUpdate.partition", rolling.path("partition").asLong(0));
    }

    @Override
    List<String> ownWarnings(JsonNode spec) {
        return spec.path("revisionHistoryLimit").asLong(0) < 0
                ? List.of(
                        "spec.revisionHistoryLimit: a negative value retains all historical"
                                + " revisions; a value >= 0 is recommended")
                : List.of();
    }

    /** Each Pod has the volumes of its claims first, in place of others by the same name. */
    @Override
    JsonNode template(JsonNode spec) {
        List<ObjectNode> claims = Json.objectsAt(spec, "volumeClaimTemplates");
        if (claims.isEmpty() || !(spec.path("template") instanceof ObjectNode stated)) {
            return spec.path("template");
        }
        ObjectNode template = stated.deepCopy();
        ObjectNode pod = Json.ensureObject(template, "spec");
        List<ObjectNode> own = Json.objectsAt(pod, "volumes");
        ArrayNode volumes = pod.putArray("volumes");
        var names = new HashSet<String>();
        for (ObjectNode claim : claims) {
            String name = Json.text(claim, "metadata", "name");
            if (names.add(name)) {
                volumes.addObject()
                        .put("name", name)
                        .putObject("persistentVolumeClaim")
                        .put("claimName", name);
            }
        }
        own.stream()
                .filter(volume -> !names.contains(volume.path("name").asString("")))
                .forEach(volumes::add);
        return template;
    }

    @Override
    void updateRules(ObjectNode set, ObjectNode old, FieldErrors errors) {
        if (!SemanticEquality.of(fixed(set), fixed(old))) {
            errors.forbidden(
                    "spec",
                    "updates to statefulset spec for fields other than 'replicas', 'ordinals',"
                            + " 'template', 'updateStrategy', 'revisionHistoryLimit',"
                            + " 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are"
                            + " forbidden");
        }
    }

    private static JsonNode fixed(ObjectNode set) {
        ObjectNode spec = Json.object();
        if (set.get("spec") instanceof ObjectNode all) {
            spec.setAll(all);
        }
        return spec.remove(CHANGEABLE);
    }

    /** The rule above covers the selector, in its own words. */
    @Override
    boolean selectorImmutable() {
        return false;
    }
}
