package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.builtin.claim.PersistentVolumeClaimValidation;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IntOrPercentValidation;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/** The strategy for StatefulSets, based on upstream's registry/apps/statefulset. */
public final class StatefulSetStrategy extends WorkloadStrategy {

    private static final List<String> IMMUTABLE =
            List.of("selector", "volumeClaimTemplates", "serviceName", "podManagementPolicy");

    private final KubernetesRelease release;

    public StatefulSetStrategy(KubernetesRelease release) {
        this.release = release;
    }

    /** The name must be a DNS label, because Pod hostnames are derived from it. */
    @Override
    public List<String> validateName(String name) {
        return NameValidation.dnsLabel(name);
    }

    @Override
    void applyKindDefaults(ObjectNode spec) {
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
        if (strategy.get("rollingUpdate") instanceof ObjectNode rolling
                && Json.text(strategy, "type").equals("RollingUpdate")
                && release.enables(FeatureGate.MAX_UNAVAILABLE_STATEFUL_SET)) {
            rolling.putIfAbsent("maxUnavailable", Json.number(1));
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
    void validateKindFields(Field spec) {
        spec.get("serviceName").checkIfNotEmpty(NameValidation::dnsLabel);
        for (Field claim : spec.get("volumeClaimTemplates").items()) {
            PersistentVolumeClaimValidation.validateSpec(claim.get("spec"));
        }
        spec.get("ordinals", "start").requireNonNegative();
        Field policy = spec.get("podManagementPolicy");
        policy.invalidIf(
                !policy.is("OrderedReady") && !policy.is("Parallel") && !policy.isEmpty(),
                "must be 'OrderedReady' or 'Parallel'");
        Field type = spec.get("updateStrategy", "type");
        spec.get("updateStrategy")
                .invalidIf(
                        !type.is("RollingUpdate") && !type.is("OnDelete") && !type.isEmpty(),
                        "must be 'RollingUpdate' or 'OnDelete'");
        Field rolling = spec.get("updateStrategy", "rollingUpdate");
        rolling.invalidIf(
                spec.get("updateStrategy", "type").is("OnDelete") && rolling.isSet(),
                "only allowed for updateStrategy 'RollingUpdate'");
        rolling.get("partition").requireNonNegative();
        Field unavailable = rolling.get("maxUnavailable");
        if (unavailable.isSet()) {
            IntOrPercentValidation.validate(unavailable, true);
            unavailable.invalidIf(IntOrPercentValidation.isZero(unavailable), "cannot be 0");
        }
    }

    @Override
    List<String> kindWarnings(JsonNode spec) {
        var warnings = new ArrayList<String>();
        for (Field claim : Field.of(spec).reportedAt("spec").get("volumeClaimTemplates").items()) {
            warnings.addAll(
                    PersistentVolumeClaimValidation.warnings(claim.get("spec").reportedAt(claim)));
        }
        if (spec.path("revisionHistoryLimit").asLong(0) < 0) {
            warnings.add(
                    "spec.revisionHistoryLimit: a negative value retains all historical"
                            + " revisions; a value >= 0 is recommended");
        }
        return warnings;
    }

    /**
     * Returns the Pod template with a volume for each claim template, replacing volumes with the
     * same name.
     */
    @Override
    JsonNode effectiveTemplate(JsonNode spec) {
        List<ObjectNode> claims = Json.objectsAt(spec, "volumeClaimTemplates");
        if (!(spec.path("template") instanceof ObjectNode stated)) {
            return spec.path("template");
        }
        ObjectNode template = stated.deepCopy();
        ObjectNode pod = Json.ensureObject(template, "spec");
        // The controller overwrites these fields.
        pod.remove(List.of("hostname", "subdomain"));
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
    void validateKindUpdate(Field set, Field old) {
        IMMUTABLE.forEach(field -> set.get("spec", field).requireUnchanged(old.get("spec", field)));
    }

    /** Disables the base class's check, because this strategy rejects selector changes itself. */
    @Override
    boolean isSelectorImmutable() {
        return false;
    }

    @Override
    String kind() {
        return "StatefulSet";
    }
}
