package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;
import dev.kaptan.api.model.validation.ResourceNames;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The strategy for Nodes, based on upstream's registry/core/node. Unlike other kinds, a Node can be
 * created with a status.
 */
public final class NodeStrategy implements KindStrategy {
    private final KubernetesRelease release;

    public NodeStrategy(KubernetesRelease release) {
        this.release = release;
    }

    @Override
    public void applyDefaults(ObjectNode node) {
        alignPodCidrs(Json.ensureObject(node, "spec"));
        if (node.get("status") instanceof ObjectNode status
                && !status.has("allocatable")
                && status.has("capacity")) {
            status.set("allocatable", status.get("capacity").deepCopy());
        }
    }

    /** Keeps {@code podCIDR} and {@code podCIDRs} equal. The older field wins. */
    private static void alignPodCidrs(ObjectNode spec) {
        String range = Json.text(spec, "podCIDR");
        JsonNode first = spec.path("podCIDRs").path(0);
        if (!range.isEmpty() && !range.equals(first.asString(""))) {
            spec.putArray("podCIDRs").add(range);
        } else if (!first.isMissingNode()) {
            spec.set("podCIDR", first);
        }
    }

    /** Drops the fields of dynamic kubelet configuration, which was removed in 1.24. */
    @Override
    public void prepareForCreate(ObjectNode node) {
        Json.ensureObject(node, "spec").remove("configSource");
        Json.ensureObject(node, "status").remove("config");
    }

    @Override
    public void prepareForUpdate(ObjectNode node, ObjectNode old) {
        prepareForCreate(node);
        KindStrategySupport.restoreField(node, old, "status");
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode node, ObjectNode old) {
        prepareForCreate(node);
        KindStrategySupport.restoreField(node, old, "spec");
    }

    @Override
    public List<Cause> validateCreate(ObjectNode node) {
        var errors = new FieldErrors();
        Set<String> seen = new HashSet<>();
        List<ObjectNode> taints = Json.objectsAt(node, "spec", "taints");
        for (int i = 0; i < taints.size(); i++) {
            // Report errors under metadata.taints, the legacy path that upstream uses.
            validateTaint(taints.get(i), "metadata.taints[" + i + "]", seen, errors);
        }
        Field ranges = new Field(node, "", errors).get("spec", "podCIDRs");
        ranges.items().forEach(range -> range.check(text -> IpFields.cidr(text, release)));
        IpFields.requireDistinctFamilies(ranges, Json.strings(ranges.value()), "CIDR");
        Field status = new Field(node, "", errors).get("status");
        validateResources(status);
        Field swap = status.get("nodeInfo", "swap", "capacity");
        if (swap.isSet()) {
            swap.reportedAt("metadata.nodeSwapStatus.capacity").requirePositive();
        }
        DeclaredFeaturesValidation.validate(status.get("declaredFeatures"));
        return errors.causes();
    }

    private static void validateResources(Field status) {
        for (Field list : List.of(status.get("capacity"), status.get("allocatable"))) {
            list.keys().forEach(name -> ResourceNames.validateAmount(name, list.get(name)));
        }
    }

    private static List<Cause> statusErrors(ObjectNode node) {
        Field status = Field.of(node).get("status");
        validateResources(status);
        DeclaredFeaturesValidation.validate(status.get("declaredFeatures"));
        status.get("addresses").requireUnique(address -> address);
        return status.causes();
    }

    @Override
    public List<String> warnings(ObjectNode node, @Nullable ObjectNode old) {
        Field spec = Field.of(node).get("spec");
        var unused =
                Stream.of(spec.get("externalID"))
                        .filter(Field::isSet)
                        .map(id ->
                                id.warning(
                                        "this field is deprecated, and is unused by Kubernetes"));
        return Stream.concat(
                        unused,
                        spec.get("podCIDRs").items().stream().flatMap(IpFields::cidrWarnings))
                .toList();
    }

    @Override
    public List<Cause> validateStatusUpdate(ObjectNode node, ObjectNode old) {
        return statusErrors(node);
    }

    private static void validateTaint(
            ObjectNode taint, String path, Set<String> seen, FieldErrors errors) {
        String key = taint.path("key").asString("");
        String value = taint.path("value").asString("");
        String effect = taint.path("effect").asString("");
        errors.invalid(path + ".key", key, NameValidation.qualifiedName(key));
        errors.invalid(path + ".value", value, NameValidation.labelValue(value));
        if (effect.isEmpty()) {
            errors.required(path + ".effect");
        } else {
            new Field(taint, path, errors)
                    .get("effect")
                    .requireOneOf("NoExecute", "NoSchedule", "PreferNoSchedule");
        }
        if (!seen.add(key + ":" + effect)) {
            ObjectNode shown = Json.object().put("Key", key).put("Value", value);
            shown.put("Effect", effect).set("TimeAdded", taint.get("timeAdded"));
            errors.duplicateValue(path, shown, "taints must be unique by key and effect pair");
        }
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode node, ObjectNode old) {
        var errors = new FieldErrors();
        errors.addAll(validateCreate(node));
        Field spec = new Field(node, "", errors).get("spec");
        Field before = Field.of(old).get("spec");
        for (String field : List.of("podCIDRs", "providerID")) {
            if (before.get(field).isSet() && spec.get(field).differsFrom(before.get(field))) {
                spec.get(field)
                        .forbidden(
                                "node updates may not change %s except from \"\" to valid"
                                        .formatted(field.replace("CIDRs", "CIDR")));
            }
        }
        if (spec.get("externalID").differsFrom(before.get("externalID"))) {
            spec.get("externalID").forbidden("may not be updated");
        }
        return errors.causes();
    }
}
