package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;
import dev.kaptan.helpers.net.IpAddress;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Defaults and validates the load balancer addresses in a Service's status as upstream does. */
final class LoadBalancerStatusRules {

    private static final String PATH = "status.loadBalancer.ingress";
    private static final List<String> MODES = List.of("Proxy", "VIP");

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

    static List<Cause> validate(ObjectNode service) {
        var errors = new FieldErrors();
        List<ObjectNode> all = ingress(service);
        if (!all.isEmpty() && !isLoadBalancer(service)) {
            errors.forbidden(PATH, "may only be used when `spec.type` is 'LoadBalancer'");
            return errors.causes();
        }
        for (int i = 0; i < all.size(); i++) {
            validate(all.get(i), PATH + "[" + i + "]", errors);
        }
        return errors.causes();
    }

    private static void validate(ObjectNode ingress, String path, FieldErrors errors) {
        String ip = Json.text(ingress, "ip");
        new Field(ingress, path, errors).get("ip").checkIfSet(IpFields::address);
        String mode = Json.text(ingress, "ipMode");
        if (ingress.has("ipMode") && ip.isEmpty()) {
            errors.forbidden(path + ".ipMode", "may not be specified when `ip` is not set");
        } else if (ingress.has("ipMode") && !MODES.contains(mode)) {
            errors.notSupported(path + ".ipMode", mode, MODES);
        }
        String host = Json.text(ingress, "hostname");
        if (!host.isEmpty()) {
            errors.invalid(path + ".hostname", host, NameValidation.dnsSubdomain(host));
            if (IpAddress.isValid(host)) {
                errors.invalid(path + ".hostname", host, "must be a DNS name, not an IP address");
            }
        }
    }
}
