package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.release.KubernetesRelease;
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
    public void validateCreate(Field node) {
        Set<String> seen = new HashSet<>();
        // Report errors under metadata.taints, the legacy path that upstream uses.
        node.get("spec", "taints")
                .reportedAt("metadata.taints")
                .items()
                .forEach(taint -> validateTaint(taint, seen));
        Field ranges = node.get("spec", "podCIDRs");
        ranges.items().forEach(range -> range.check(text -> IpFields.cidr(text, release)));
        IpFields.requireDistinctFamilies(ranges, ranges.texts(), "CIDR");
        Field status = node.get("status");
        validateResources(status);
        Field swap = status.get("nodeInfo", "swap", "capacity");
        if (swap.isSet()) {
            swap.reportedAt("metadata.nodeSwapStatus.capacity").requirePositive();
        }
        DeclaredFeaturesValidation.validate(status.get("declaredFeatures"));
    }

    private static void validateResources(Field status) {
        for (Field list : List.of(status.get("capacity"), status.get("allocatable"))) {
            list.keys().forEach(name -> ResourceNames.validateAmount(name, list.get(name)));
        }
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
    public void validateStatusUpdate(Field node, Field old) {
        Field status = node.get("status");
        validateResources(status);
        DeclaredFeaturesValidation.validate(status.get("declaredFeatures"));
        status.get("addresses").requireUnique(address -> address);
    }

    private static void validateTaint(Field taint, Set<String> seen) {
        Field key = taint.get("key");
        Field value = taint.get("value");
        Field effect = taint.get("effect");
        key.check(NameValidation::qualifiedName);
        value.check(NameValidation::labelValue);
        effect.require();
        if (!effect.isEmpty()) {
            effect.requireOneOf("NoExecute", "NoSchedule", "PreferNoSchedule");
        }
        if (!seen.add(key.text() + ":" + effect.text())) {
            ObjectNode shown = Json.object().put("Key", key.text()).put("Value", value.text());
            shown.put("Effect", effect.text()).set("TimeAdded", taint.value().get("timeAdded"));
            taint.duplicate(shown, "taints must be unique by key and effect pair");
        }
    }

    @Override
    public void validateUpdate(Field node, Field old) {
        validateCreate(node);
        Field spec = node.get("spec");
        Field before = old.get("spec");
        spec.get("podCIDRs")
                .forbiddenIf(
                        before.has("podCIDRs")
                                && spec.get("podCIDRs").differsFrom(before.get("podCIDRs")),
                        "node updates may not change podCIDR except from \"\" to valid");
        Field provider = spec.get("providerID");
        if (before.has("providerID") && provider.differsFrom(before.get("providerID"))) {
            provider.invalidValue(
                    "null",
                    "field cannot be %s once set"
                            .formatted(provider.isSet() ? "modified" : "cleared"));
        }
        Field id = spec.get("externalID");
        id.forbiddenIf(id.differsFrom(before.get("externalID")), "may not be updated");
    }
}
