package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.helpers.net.IpAddress;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;

/** The strategy for EndpointSlices, based on upstream's registry/discovery/endpointslice. */
public final class EndpointSliceStrategy implements KindStrategy {

    private static final int MAX_ENDPOINTS = 1000;
    private static final int MAX_ADDRESSES = 100;

    @Override
    public void prepareForCreate(ObjectNode slice) {
        KindStrategySupport.initGeneration(slice);
    }

    @Override
    public void prepareForUpdate(ObjectNode slice, ObjectNode old) {
        KindStrategySupport.bumpGenerationIfChanged(slice, old);
    }

    @Override
    public List<Cause> validateCreate(ObjectNode slice) {
        var errors = new FieldErrors();
        String type = slice.path("addressType").asString("");
        if (type.isEmpty()) {
            errors.required("addressType");
        }
        List<ObjectNode> endpoints = Json.objectsAt(slice, "endpoints");
        if (endpoints.size() > MAX_ENDPOINTS) {
            errors.invalid("endpoints", endpoints.size(), "must have at most 1000 items");
        }
        boolean ofServers = ApiServerEndpointsMatcher.matches(slice);
        for (int i = 0; i < endpoints.size(); i++) {
            String path = "endpoints[" + i + "].addresses";
            JsonNode addresses = endpoints.get(i).path("addresses");
            validateAddresses(addresses, path, type, errors);
            if (!ofServers && !type.equals("FQDN")) {
                rejectSpecialAddresses(addresses, path, errors);
            }
            validateZoneHints(Json.objectsAt(endpoints.get(i), "hints", "forZones"), i, errors);
        }
        List<ObjectNode> ports = Json.objectsAt(slice, "ports");
        var names = new HashSet<String>();
        for (int i = 0; i < ports.size(); i++) {
            String name = ports.get(i).path("name").asString("");
            if (!names.add(name)) {
                errors.duplicate("ports[" + i + "].name", name);
            }
            if (!name.isEmpty()) {
                errors.invalid("ports[" + i + "].name", name, NameValidation.dnsLabel(name));
            }
        }
        return errors.causes();
    }

    private static void validateZoneHints(
            List<ObjectNode> zones, int endpoint, FieldErrors errors) {
        var names = new HashSet<String>();
        for (int i = 0; i < zones.size(); i++) {
            String name = zones.get(i).path("name").asString("");
            if (!names.add(name)) {
                errors.duplicate(
                        "endpoints[%d].hints.forZones[%d].name".formatted(endpoint, i), name);
            }
        }
    }

    private static void validateAddresses(
            JsonNode addresses, String path, String type, FieldErrors errors) {
        if (addresses.isEmpty()) {
            errors.required(path, "must contain at least 1 address");
        } else if (addresses.size() > MAX_ADDRESSES) {
            errors.invalid(path, addresses.size(), "must have at most 100 items");
        }
        for (int i = 0; i < addresses.size(); i++) {
            String address = addresses.get(i).asString("");
            boolean fits =
                    switch (type) {
                        case "IPv4" -> IpAddress.isIpv4(address);
                        case "IPv6" -> IpAddress.isIpv6(address);
                        default -> NameValidation.dnsSubdomain(address).isEmpty();
                    };
            if (!fits) {
                errors.invalid(
                        path + "[" + i + "]",
                        address,
                        type.equals("FQDN")
                                ? NameValidation.dnsSubdomain(address)
                                : List.of("must be a valid " + type + " address"));
            }
        }
    }

    private static void rejectSpecialAddresses(
            JsonNode addresses, String path, FieldErrors errors) {
        for (int i = 0; i < addresses.size(); i++) {
            String address = addresses.get(i).asString("");
            if (IpAddress.isValid(address)) {
                errors.invalid(
                        path + "[" + i + "]", address, IpValidation.specialAddressErrors(address));
            }
        }
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode slice, ObjectNode old) {
        var errors = new FieldErrors();
        errors.addAll(validateCreate(slice));
        if (!slice.path("addressType").equals(old.path("addressType"))) {
            errors.immutable("addressType", slice.path("addressType").asString(""));
        }
        return errors.causes();
    }
}
