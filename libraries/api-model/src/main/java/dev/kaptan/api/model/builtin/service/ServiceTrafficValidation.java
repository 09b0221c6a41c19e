package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.helpers.net.IpPrefix;

import tools.jackson.databind.JsonNode;

import java.util.HashSet;
import java.util.List;

/** Validates the traffic routing fields of a Service as upstream does. */
final class ServiceTrafficValidation {

    private static final String BALANCER = "LoadBalancer";
    private static final String RANGES = "spec.LoadBalancerSourceRanges";
    private static final List<String> FAMILIES = List.of("IPv4", "IPv6");
    private static final int MAX_AFFINITY_SECONDS = 86_400;
    private static final List<String> DISTRIBUTIONS =
            List.of("PreferClose", "PreferSameNode", "PreferSameZone");

    private ServiceTrafficValidation() {}

    static void validate(JsonNode spec, FieldErrors errors) {
        validateLoadBalancer(spec, errors);
        validateSessionAffinity(spec, errors);
        var families = new HashSet<String>();
        JsonNode stated = spec.path("ipFamilies");
        for (int i = 0; i < stated.size(); i++) {
            String family = stated.get(i).asString("");
            if (!FAMILIES.contains(family)) {
                errors.notSupported("spec.ipFamilies[" + i + "]", family, FAMILIES);
            } else if (!families.add(family)) {
                errors.duplicate("spec.ipFamilies[" + i + "]", family);
            }
        }
        JsonNode policy = spec.path("externalTrafficPolicy");
        if (!policy.isMissingNode() && !isExternallyAccessible(spec)) {
            errors.invalid(
                    "spec.externalTrafficPolicy",
                    policy.asString(""),
                    "may only be set for externally-accessible services");
        }
        JsonNode distribution = spec.path("trafficDistribution");
        if (!distribution.isMissingNode() && !DISTRIBUTIONS.contains(distribution.asString(""))) {
            errors.notSupported(
                    "spec.trafficDistribution", distribution.asString(""), DISTRIBUTIONS);
        }
    }

    private static boolean isExternallyAccessible(JsonNode spec) {
        return switch (spec.path("type").asString("")) {
            case BALANCER, "NodePort" -> true;
            case "ClusterIP" -> !spec.path("externalIPs").isEmpty();
            default -> false;
        };
    }

    private static void validateLoadBalancer(JsonNode spec, FieldErrors errors) {
        JsonNode ranges = spec.path("loadBalancerSourceRanges");
        if (!spec.path("type").asString("").equals(BALANCER)) {
            String why = "may only be used when `type` is 'LoadBalancer'";
            if (!ranges.isEmpty()) {
                errors.forbidden(RANGES, why);
            }
            for (String field : List.of("allocateLoadBalancerNodePorts", "loadBalancerClass")) {
                if (spec.has(field)) {
                    errors.forbidden("spec." + field, why);
                }
            }
        }
        for (int i = 0; i < ranges.size(); i++) {
            String range = ranges.get(i).asString("");
            if (IpPrefix.parseLenient(range.strip()) == null) {
                errors.invalid(RANGES + "[" + i + "]", range, IpValidation.INVALID_CIDR_MESSAGE);
            }
        }
        if (spec.has("loadBalancerClass")) {
            String name = spec.path("loadBalancerClass").asString("");
            errors.invalid("spec.loadBalancerClass", name, NameValidation.qualifiedName(name));
        }
    }

    private static void validateSessionAffinity(JsonNode spec, FieldErrors errors) {
        JsonNode seconds =
                spec.path("sessionAffinityConfig").path("clientIP").path("timeoutSeconds");
        boolean clientIpAffinity = spec.path("sessionAffinity").asString("").equals("ClientIP");
        long value = seconds.asLong(1);
        if (clientIpAffinity && (value <= 0 || value > MAX_AFFINITY_SECONDS)) {
            errors.invalid(
                    "spec.sessionAffinityConfig.clientIP.timeoutSeconds",
                    value,
                    "must be greater than 0 and less than " + MAX_AFFINITY_SECONDS);
        }
    }
}
