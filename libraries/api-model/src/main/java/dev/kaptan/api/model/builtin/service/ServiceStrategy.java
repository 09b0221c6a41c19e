package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.ReadDecorator;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The strategy for Services, based on upstream's registry/core/service. It does not allocate IPs or
 * node ports.
 */
public final class ServiceStrategy implements KindStrategy {
    private final KubernetesRelease release;

    public ServiceStrategy(KubernetesRelease release) {
        this.release = release;
    }

    private static final int DEFAULT_AFFINITY_SECONDS = 10_800;

    @Override
    public void applyDefaults(ObjectNode service) {
        if (!(service.get("spec") instanceof ObjectNode spec)) {
            return;
        }
        Json.objectsAt(spec, "ports").forEach(ServiceStrategy::defaultTargetPort);
        if (spec.path("sessionAffinity").asString("").equals("ClientIP")) {
            ObjectNode client = Json.ensureObject(spec, "sessionAffinityConfig", "clientIP");
            if (!client.has("timeoutSeconds")) {
                client.put("timeoutSeconds", DEFAULT_AFFINITY_SECONDS);
            }
        } else if (Json.text(spec, "sessionAffinity").equals("None")) {
            spec.remove("sessionAffinityConfig");
        }
        defaultTrafficPolicies(spec);
        LoadBalancerStatusRules.applyDefaults(service);
    }

    private static void defaultTargetPort(ObjectNode port) {
        JsonNode target = port.path("targetPort");
        boolean unset = target.isMissingNode() || target.asString("").isEmpty();
        boolean zero = target.isNumber() && target.asInt() == 0;
        if ((unset || zero) && port.has("port")) {
            port.set("targetPort", port.get("port"));
        }
    }

    private static void defaultTrafficPolicies(ObjectNode spec) {
        String type = spec.path("type").asString("");
        boolean balanced = type.equals("LoadBalancer");
        boolean outside =
                balanced
                        || type.equals("NodePort")
                        || type.equals("ClusterIP") && !spec.path("externalIPs").isEmpty();
        if (outside && !spec.has("externalTrafficPolicy")) {
            spec.put("externalTrafficPolicy", "Cluster");
        }
        if (!type.equals("ExternalName") && !spec.has("internalTrafficPolicy")) {
            spec.put("internalTrafficPolicy", "Cluster");
        }
        if (balanced && !spec.has("allocateLoadBalancerNodePorts")) {
            spec.put("allocateLoadBalancerNodePorts", true);
        }
    }

    /** An ExternalName Service hides its internal traffic policy until its type changes again. */
    @Override
    public ReadDecorator readDecorator() {
        return new ReadDecorator(
                "ExternalName",
                service -> {
                    if (service.get("spec") instanceof ObjectNode spec
                            && Json.text(spec, "type").equals("ExternalName")) {
                        spec.remove("internalTrafficPolicy");
                    }
                });
    }

    @Override
    public void prepareForCreate(ObjectNode service) {
        service.putObject("status").putObject("loadBalancer");
    }

    @Override
    public void prepareForUpdate(ObjectNode service, ObjectNode old) {
        KindStrategySupport.restoreField(service, old, "status");
        ObjectNode before = Json.objectAt(old, "spec");
        if (service.get("spec") instanceof ObjectNode spec && before != null) {
            AllocatedFieldPreserver.carryOver(spec, before.deepCopy());
            TypeDependentFieldPruner.dropFields(spec, before);
            if (!TypeDependentFieldPruner.isLoadBalancer(spec)
                    && service.get("status") instanceof ObjectNode status) {
                status.putObject("loadBalancer");
            }
        }
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode service, ObjectNode old) {
        KindStrategySupport.restoreField(service, old, "spec");
    }

    @Override
    public List<String> validateName(String name) {
        return release.enables(FeatureGate.RELAXED_SERVICE_NAME_VALIDATION)
                ? NameValidation.dnsLabel(name)
                : NameValidation.dns1035Label(name);
    }

    @Override
    public void validateCreate(Field service) {
        ServiceValidation.validate(service, release);
    }

    @Override
    public void validateUpdate(Field service, Field old) {
        ServiceValidation.validateUpdate(service, old, release);
    }

    @Override
    public void validateStatusUpdate(Field service, Field old) {
        LoadBalancerStatusRules.validate(service);
    }

    @Override
    public boolean allowsCreateOnUpdate() {
        return true;
    }

    @Override
    public List<String> warnings(ObjectNode service, @Nullable ObjectNode old) {
        return ServiceWarnings.of(Field.of(service));
    }
}
