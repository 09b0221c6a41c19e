package dev.kaptan.api.model.quota;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quantity.Quantity;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.Set;

/** Computes the quota usage of Services: their count, load balancers and node ports. */
record ServiceQuotaEvaluator() implements QuotaEvaluator {

    private static final String BALANCERS = "services.loadbalancers";
    private static final String NODE_PORTS = "services.nodeports";
    private static final Set<String> MEASURED =
            Set.of("count/services", "services", BALANCERS, NODE_PORTS);

    @Override
    public boolean matchesResource(String amount) {
        return MEASURED.contains(amount);
    }

    @Override
    public ResourceAmounts usage(ObjectNode service, Instant now) {
        boolean balancer = Json.text(service, "spec", "type").equals("LoadBalancer");
        return ResourceAmounts.one("count/services", "services")
                .plus(ResourceAmounts.each(Quantity.of(balancer ? 1 : 0), BALANCERS))
                .plus(ResourceAmounts.each(Quantity.of(nodePorts(service)), NODE_PORTS));
    }

    private static long nodePorts(ObjectNode service) {
        JsonNode spec = service.path("spec");
        var ports = Json.objectsAt(spec, "ports");
        return switch (Json.text(spec, "type")) {
            case "NodePort" -> ports.size();
            case "LoadBalancer" ->
                    spec.path("allocateLoadBalancerNodePorts").asBoolean(true)
                            ? ports.size()
                            : ports.stream()
                                    .filter(port -> port.path("nodePort").asInt(0) != 0)
                                    .count();
            default -> 0;
        };
    }

    @Override
    public boolean mayChangeUsage(ObjectNode service, ObjectNode old) {
        return !service.path("spec").equals(old.path("spec"));
    }
}
