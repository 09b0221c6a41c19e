package dev.kaptan.api.model.builtin.network;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.GenerationStrategy;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;
import dev.kaptan.helpers.net.IpPrefix;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.stream.Stream;

/** The strategy for NetworkPolicies, based on upstream's registry/networking/networkpolicy. */
public final class NetworkPolicyStrategy extends GenerationStrategy {
    private final KubernetesRelease release;

    public NetworkPolicyStrategy(KubernetesRelease release) {
        this.release = release;
    }

    private static final List<String> TYPES = List.of("Egress", "Ingress");

    /**
     * Defaults {@code policyTypes} to Ingress, plus Egress if there are egress rules. A policy
     * without a spec therefore denies all ingress in its namespace.
     */
    @Override
    public void applyDefaults(ObjectNode policy) {
        ObjectNode spec = Json.ensureObject(policy, "spec");
        if (spec.path("policyTypes").isEmpty()) {
            ArrayNode types = spec.putArray("policyTypes").add("Ingress");
            if (!spec.path("egress").isEmpty()) {
                types.add("Egress");
            }
        }
    }

    @Override
    public List<Cause> validateCreate(ObjectNode policy) {
        var errors = new FieldErrors();
        JsonNode spec = policy.path("spec");
        LabelSelectorValidation.validate(spec.path("podSelector"), "spec.podSelector", errors);
        validateRules(spec, "ingress", "from", errors);
        validateRules(spec, "egress", "to", errors);
        JsonNode types = spec.path("policyTypes");
        if (types.size() > TYPES.size()) {
            errors.invalidValue(
                    "spec.policyTypes", types, "may not specify more than two policyTypes");
        }
        for (int i = 0; i < types.size(); i++) {
            if (!TYPES.contains(types.get(i).asString(""))) {
                errors.notSupported(
                        "spec.policyTypes[" + i + "]", types.get(i).asString(""), TYPES);
            }
        }
        return errors.causes();
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode policy, ObjectNode old) {
        return validateCreate(policy);
    }

    private void validateRules(JsonNode spec, String direction, String peers, FieldErrors errors) {
        List<ObjectNode> rules = Json.objectsAt(spec, direction);
        for (int i = 0; i < rules.size(); i++) {
            String path = "spec.%s[%d]".formatted(direction, i);
            List<ObjectNode> ports = Json.objectsAt(rules.get(i), "ports");
            for (int port = 0; port < ports.size(); port++) {
                validatePort(ports.get(port), path + ".ports[" + port + "]", errors);
            }
            List<ObjectNode> ends = Json.objectsAt(rules.get(i), peers);
            for (int peer = 0; peer < ends.size(); peer++) {
                validatePeer(ends.get(peer), "%s.%s[%d]".formatted(path, peers, peer), errors);
            }
        }
    }

    private static void validatePort(ObjectNode rule, String path, FieldErrors errors) {
        JsonNode port = rule.path("port");
        if (port.isNumber()) {
            NameValidation.portNumber(port.asLong())
                    .forEach(text -> errors.invalid(path + ".port", port.asLong(), text));
        } else if (port.isString()) {
            errors.invalid(
                    path + ".port", port.asString(), NameValidation.portName(port.asString()));
        }
        if (!rule.has("endPort")) {
            return;
        }
        long end = rule.path("endPort").asLong(0);
        NameValidation.portNumber(end)
                .forEach(text -> errors.invalid(path + ".endPort", end, text));
        if (!port.isNumber()) {
            errors.invalid(
                    path + ".endPort",
                    end,
                    "may not be specified when `port` is "
                            + (port.isMissingNode() ? "not specified" : "non-numeric"));
        } else if (end < port.asLong()) {
            errors.invalid(
                    path + ".endPort", port.asLong(), "must be greater than or equal to `port`");
        }
    }

    private void validateIpBlock(JsonNode value, String path, FieldErrors errors) {
        var block = new Field(value, path, errors);
        block.get("cidr").checkRequired(text -> IpFields.cidr(text, release));
        IpPrefix range = IpPrefix.parseLenient(block.get("cidr").text());
        for (Field exception : block.get("except").items()) {
            exception.check(text -> IpFields.cidr(text, release));
            IpPrefix hole = IpPrefix.parseLenient(exception.text());
            exception.invalidIf(
                    range != null && hole != null && !range.strictlyContains(hole),
                    "must be a strict subset of `cidr`");
        }
    }

    @Override
    public List<String> warnings(ObjectNode policy, @Nullable ObjectNode old) {
        Field spec = Field.of(policy).get("spec");
        return Stream.concat(
                        spec.get("ingress").items().stream().map(rule -> rule.get("from")),
                        spec.get("egress").items().stream().map(rule -> rule.get("to")))
                .flatMap(peers -> peers.items().stream())
                .map(peer -> peer.get("ipBlock"))
                .flatMap(block ->
                        Stream.concat(
                                Stream.of(block.get("cidr")), block.get("except").items().stream()))
                .flatMap(IpFields::cidrWarnings)
                .toList();
    }

    private void validatePeer(ObjectNode peer, String path, FieldErrors errors) {
        boolean selects = peer.has("podSelector") || peer.has("namespaceSelector");
        if (peer.has("ipBlock")) {
            if (selects) {
                errors.forbidden(path, "may not specify both ipBlock and another peer");
            }
            validateIpBlock(peer.path("ipBlock"), path + ".ipBlock", errors);
        } else if (!selects) {
            errors.required(path, "must specify a peer");
        }
        for (String selector : List.of("podSelector", "namespaceSelector")) {
            LabelSelectorValidation.validate(peer.path(selector), path + "." + selector, errors);
        }
    }
}
