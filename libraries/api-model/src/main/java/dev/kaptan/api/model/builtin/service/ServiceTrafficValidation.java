package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;

import tools.jackson.databind.JsonNode;

import java.util.stream.Stream;

/** Validates the traffic routing fields of a Service as upstream does. */
final class ServiceTrafficValidation {
    static final String TOPOLOGY_HINTS = "service.kubernetes.io/topology-aware-hints";
    static final String TOPOLOGY_MODE = "service.kubernetes.io/topology-mode";

    private static final String BALANCER = "LoadBalancer";
    private static final String RANGES = "spec.LoadBalancerSourceRanges";
    private static final int MAX_AFFINITY_SECONDS = 86_400;

    private ServiceTrafficValidation() {}

    static void validate(Field service, KubernetesRelease release) {
        Field spec = service.get("spec");
        validateAnnotations(service, release);
        Field ranges = spec.get("loadBalancerSourceRanges").reportedAt(RANGES);
        ranges.items()
                .forEach(range ->
                        range.check(range.text().strip(), text -> IpFields.cidr(text, release)));
        if (!spec.get("type").is(BALANCER)) {
            String why = "may only be used when `type` is 'LoadBalancer'";
            ranges.forbiddenIf(!ranges.isEmpty(), why);
            spec.get("allocateLoadBalancerNodePorts").forbidIfSet(why);
            spec.get("loadBalancerClass").forbidIfSet(why);
        }
        spec.get("loadBalancerClass").checkIfSet(NameValidation::qualifiedName);
        if (spec.get("sessionAffinity").is("ClientIP")) {
            Field seconds = spec.get("sessionAffinityConfig", "clientIP", "timeoutSeconds").or(1);
            seconds.requireBetween(
                    1,
                    MAX_AFFINITY_SECONDS,
                    "must be greater than 0 and less than " + MAX_AFFINITY_SECONDS);
        }
        Field policy = spec.get("externalTrafficPolicy");
        policy.invalidIf(
                policy.isSet() && !isExternallyAccessible(spec.value()),
                "may only be set for externally-accessible services");
        spec.get("trafficDistribution")
                .checkOneOf("PreferClose", "PreferSameNode", "PreferSameZone");
    }

    private static boolean isExternallyAccessible(JsonNode spec) {
        return switch (spec.path("type").asString("")) {
            case BALANCER, "NodePort" -> true;
            case "ClusterIP" -> !spec.path("externalIPs").isEmpty();
            default -> false;
        };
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
