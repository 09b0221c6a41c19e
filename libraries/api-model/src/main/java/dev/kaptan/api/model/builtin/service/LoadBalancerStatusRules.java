package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;
import dev.kaptan.helpers.net.IpAddress;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Defaults and validates the load balancer addresses in a Service's status as upstream does. */
final class LoadBalancerStatusRules {

    private LoadBalancerStatusRules() {}

    private static List<ObjectNode> ingress(ObjectNode service) {
        return Json.objectsAt(service, "status", "loadBalancer", "ingress");
    }

    /** Defaults {@code ipMode} to VIP, in which packets keep the load balancer's IP (KEP-1860). */
    static void applyDefaults(ObjectNode service) {
        if (isLoadBalancer(service)) {
            ingress(service).stream()
                    .filter(each -> !Json.text(each, "ip").isEmpty() && !each.has("ipMode"))
                    .forEach(each -> each.put("ipMode", "VIP"));
        }
    }

    private static boolean isLoadBalancer(ObjectNode service) {
        return Json.text(service, "spec", "type").equals("LoadBalancer");
    }

    static void validate(Field service) {
        Field all = service.get("status", "loadBalancer", "ingress");
        if (isLoadBalancer(service.object())) {
            all.items().forEach(LoadBalancerStatusRules::validateIngress);
        } else {
            all.forbiddenIf(!all.isEmpty(), "may only be used when `spec.type` is 'LoadBalancer'");
        }
    }

    private static void validateIngress(Field ingress) {
        ingress.get("ip").checkIfSet(IpFields::address);
        if (ingress.get("ip").isEmpty()) {
            ingress.get("ipMode").forbidIfSet("may not be specified when `ip` is not set");
        } else {
            ingress.get("ipMode").checkOneOf("Proxy", "VIP");
        }
        Field host = ingress.get("hostname");
        host.checkIfNotEmpty(NameValidation::dnsSubdomain);
        host.invalidIf(IpAddress.isValid(host.text()), "must be a DNS name, not an IP address");
    }
}
