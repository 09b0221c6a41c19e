package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.stream.Stream;

/** Validates the traffic routing fields of a Service as upstream does. */
final class ServiceTrafficValidation {
    static final String TOPOLOGY_HINTS = "service.kubernetes.io/topology-aware-hints";
    static final String TOPOLOGY_MODE = "service.kubernetes.io/topology-mode";

    private static final String BALANCER = "LoadBalancer";
    private static final String RANGES = "spec.LoadBalancerSourceRanges";
    private static final int MAX_AFFINITY_SECONDS = 86_400;
    private static final List<String> DISTRIBUTIONS =
            List.of("PreferClose", "PreferSameNode", "PreferSameZone");

    private ServiceTrafficValidation() {}

    static void validate(Field service, KubernetesRelease release) {
        JsonNode spec = service.get("spec").value();
        FieldErrors errors = service.errors();
        validateAnnotations(service, release);
        service.get("spec", "loadBalancerSourceRanges")
                .reportedAt(RANGES)
                .items()
                .forEach(range -> range.check(text -> IpFields.cidr(text.strip(), release)));
        validateLoadBalancer(spec, errors);
        validateSessionAffinity(spec, errors);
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

    private static void validateAnnotations(Field service, KubernetesRelease release) {
        Field annotations = service.get("metadata", "annotations");
        Field mode = annotations.key(TOPOLOGY_MODE);
        mode.invalidIf(
                mode.isSet()
                        && annotations.key(TOPOLOGY_HINTS).isSet()
                        && mode.differsFrom(annotations.key(TOPOLOGY_HINTS)),
                "must match annotations[" + TOPOLOGY_HINTS + "] when both are specified");
        Field ranges = annotations.key("service.beta.kubernetes.io/load-balancer-source-ranges");
        if (!service.get("spec", "type").is(BALANCER)) {
            ranges.forbidIfSet("may only be used when `type` is 'LoadBalancer'");
        } else if (!ranges.text().isBlank()
                && service.get("spec", "loadBalancerSourceRanges").isEmpty()) {
            ranges.check(text ->
                    Stream.of(text.split(",", -1))
                            .flatMap(range -> IpFields.cidr(range.strip(), release).stream())
                            .toList());
        }
    }
}
