package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.builtin.service.IpValidation;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.helpers.net.IpPrefix;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The strategy for Nodes, based on upstream's registry/core/node. Unlike other kinds, a Node can be
 * created with a status.
 */
public final class NodeStrategy implements KindStrategy {

    private static final String UPDATE_FORBIDDEN_MESSAGE =
            "node updates may only change labels, taints, or capacity";

    @Override
    public void applyDefaults(ObjectNode node) {
        if (node.get("status") instanceof ObjectNode status
                && !status.has("allocatable")
                && status.has("capacity")) {
            status.set("allocatable", status.get("capacity").deepCopy());
        }
    }

    @Override
    public void prepareForUpdate(ObjectNode node, ObjectNode old) {
        KindStrategySupport.restoreField(node, old, "status");
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode node, ObjectNode old) {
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
        validatePodCidrs(node.path("spec"), errors);
        return errors.causes();
    }

    /**
     * Validates the Pod CIDRs. As upstream, {@code podCIDR} overrides {@code podCIDRs} if they
     * differ.
     */
    private static void validatePodCidrs(JsonNode spec, FieldErrors errors) {
        String first = spec.path("podCIDR").asString("");
        JsonNode all = spec.path("podCIDRs");
        List<String> ranges =
                first.isEmpty() || first.equals(all.path(0).asString(""))
                        ? all.valueStream().map(range -> range.asString("")).toList()
                        : List.of(first);
        var bits = new HashSet<Integer>();
        for (int i = 0; i < ranges.size(); i++) {
            IpPrefix range = IpPrefix.parseLenient(ranges.get(i));
            if (range == null) {
                errors.invalid(
                        "spec.podCIDRs[" + i + "]",
                        ranges.get(i),
                        IpValidation.INVALID_CIDR_MESSAGE);
            } else if (!bits.add(range.address().bits())) {
                errors.invalidValue(
                        "spec.podCIDRs",
                        all,
                        "may specify no more than one CIDR for each IP family");
            }
        }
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
        for (String field : List.of("podCIDR", "providerID")) {
            String before = Json.text(old, "spec", field);
            if (!before.isEmpty() && !before.equals(Json.text(node, "spec", field))) {
                errors.forbidden("spec." + field, UPDATE_FORBIDDEN_MESSAGE);
            }
        }
        return errors.causes();
    }
}
