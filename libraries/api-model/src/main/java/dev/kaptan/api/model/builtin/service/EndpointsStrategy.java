package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.stream.Stream;

/** The strategy for Endpoints, the predecessor of EndpointSlices. */
public final class EndpointsStrategy implements KindStrategy {

    @Override
    public boolean allowsCreateOnUpdate() {
        return true;
    }

    @Override
    public String deprecationWarning() {
        return "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice";
    }

    @Override
    public List<Cause> validateCreate(ObjectNode endpoints) {
        var errors = new FieldErrors();
        boolean apiServerEndpoints = ApiServerEndpointsMatcher.matches(endpoints);
        List<ObjectNode> subsets = Json.objectsAt(endpoints, "subsets");
        for (int i = 0; i < subsets.size(); i++) {
            validateSubset(subsets.get(i), "subsets[" + i + "]", apiServerEndpoints, errors);
        }
        return errors.causes();
    }

    private static void validateSubset(
            ObjectNode subset, String path, boolean apiServerEndpoints, FieldErrors errors) {
        if (subset.path("addresses").isEmpty() && subset.path("notReadyAddresses").isEmpty()) {
            errors.required(path, "must specify `addresses` or `notReadyAddresses`");
        }
        for (String list : List.of("addresses", "notReadyAddresses")) {
            List<ObjectNode> addresses = Json.objectsAt(subset, list);
            for (int i = 0; i < addresses.size(); i++) {
                String ip = addresses.get(i).path("ip").asString("");
                String place = path + "." + list + "[" + i + "].ip";
                errors.invalid(
                        place,
                        ip,
                        apiServerEndpoints ? IpFields.address(ip) : IpFields.endpointAddress(ip));
            }
        }
        List<ObjectNode> ports = Json.objectsAt(subset, "ports");
        for (int i = 0; i < ports.size(); i++) {
            validatePort(ports.get(i), path + ".ports[" + i + "]", ports.size() > 1, errors);
        }
    }

    private static void validatePort(
            ObjectNode port, String path, boolean named, FieldErrors errors) {
        String name = port.path("name").asString("");
        if (named && name.isEmpty()) {
            errors.required(path + ".name");
        } else if (!name.isEmpty()) {
            errors.invalid(path + ".name", name, NameValidation.dnsLabel(name));
        }
        new Field(port, path, errors).get("appProtocol").checkIfSet(NameValidation::qualifiedName);
        long number = port.path("port").asLong(0);
        NameValidation.portNumber(number)
                .forEach(text -> errors.invalid(path + ".port", number, text));
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode endpoints, ObjectNode old) {
        return validateCreate(endpoints);
    }

    @Override
    public List<String> warnings(ObjectNode endpoints, @Nullable ObjectNode old) {
        return IpFields.addressWarnings(
                        Field.of(endpoints).get("subsets").items().stream()
                                .flatMap(subset ->
                                        Stream.of(
                                                subset.get("addresses"),
                                                subset.get("notReadyAddresses")))
                                .flatMap(list -> list.items().stream())
                                .map(address -> address.get("ip")))
                .toList();
    }
}
