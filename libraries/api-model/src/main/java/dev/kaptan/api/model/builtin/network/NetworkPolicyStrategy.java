package dev.kaptan.api.model.builtin.network;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.GenerationStrategy;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;
import dev.kaptan.helpers.net.IpPrefix;

import org.jspecify.annotations.Nullable;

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
    public void validateCreate(Field policy) {
        Field spec = policy.get("spec");
        LabelSelectorValidation.validate(spec.get("podSelector"));
        validateRules(spec.get("ingress"), "from");
        validateRules(spec.get("egress"), "to");
        Field types = spec.get("policyTypes");
        types.invalidIf(types.size() > TYPES.size(), "may not specify more than two policyTypes");
        types.items().forEach(type -> type.requireOneOf(TYPES));
    }

    private void validateRules(Field rules, String peers) {
        for (Field rule : rules.items()) {
            rule.get("ports").items().forEach(this::validatePort);
            rule.get(peers).items().forEach(this::validatePeer);
        }
    }

    private void validatePort(Field rule) {
        Field port = rule.get("port");
        Field end = rule.get("endPort");
        if (port.isSet()) {
            port.checkPort();
        }
        if (!end.isSet()) {
            return;
        }
        end.checkPort();
        if (!port.value().isNumber()) {
            end.invalid(
                    "may not be specified when `port` is "
                            + (port.isSet() ? "non-numeric" : "not specified"));
        } else if (end.number() < port.number()) {
            end.invalidValue(
                    (release.isAtLeast(KubernetesRelease.V1_37) ? end : port).number(),
                    "must be greater than or equal to `port`");
        }
    }

    private void validateIpBlock(Field block) {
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

    private void validatePeer(Field peer) {
        boolean selects = peer.has("podSelector") || peer.has("namespaceSelector");
        if (peer.has("ipBlock")) {
            peer.forbiddenIf(selects, "may not specify both ipBlock and another peer");
            validateIpBlock(peer.get("ipBlock"));
        } else {
            peer.requiredIf(!selects, "must specify a peer");
        }
        LabelSelectorValidation.validate(peer.get("podSelector"));
        LabelSelectorValidation.validate(peer.get("namespaceSelector"));
    }
}
