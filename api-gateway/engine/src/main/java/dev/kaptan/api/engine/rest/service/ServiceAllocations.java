package dev.kaptan.api.engine.rest.service;

import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.net.IpAddress;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.LinkedHashSet;
import java.util.Set;

/** The IPs and node ports in a Service's spec. */
record ServiceAllocations(Set<String> addresses, Set<String> nodePorts) {

    static final ServiceAllocations NONE = new ServiceAllocations(Set.of(), Set.of());

    static ServiceAllocations of(@Nullable ObjectNode service) {
        if (service == null) {
            return NONE;
        }
        var addresses = new LinkedHashSet<String>();
        addresses.add(IpAddress.canonical(Json.text(service, "spec", "clusterIP")));
        Json.at(service, "spec", "clusterIPs")
                .forEach(ip -> addresses.add(IpAddress.canonical(ip.asString(""))));
        addresses.remove("");
        addresses.remove("None");
        var ports = new LinkedHashSet<String>();
        for (ObjectNode port : Json.objectsAt(service, "spec", "ports")) {
            ports.add(Integer.toString(port.path("nodePort").asInt(0)));
        }
        ports.add(Integer.toString(Json.at(service, "spec", "healthCheckNodePort").asInt(0)));
        ports.remove("0");
        return new ServiceAllocations(addresses, ports);
    }

    static String owner(ObjectNode service) {
        return MetadataFields.namespace(service) + "/" + MetadataFields.name(service);
    }
}
