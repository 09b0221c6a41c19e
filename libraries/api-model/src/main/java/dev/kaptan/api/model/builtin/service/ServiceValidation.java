package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.helpers.net.IpAddress;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates Services as upstream does. */
final class ServiceValidation {

    private static final int KUBELET_PORT = 10_250;

    private ServiceValidation() {}

    static List<Cause> validate(ObjectNode service) {
        var errors = new FieldErrors();
        JsonNode spec = service.path("spec");
        String type = spec.path("type").asString("");
        boolean headless = spec.path("clusterIP").asString("").equals("None");
        boolean external = type.equals("ExternalName");
        if (spec.path("ports").isEmpty() && !headless && !external) {
            errors.required("spec.ports");
        }
        if (headless && List.of("NodePort", "LoadBalancer").contains(type)) {
            errors.invalid(
                    "spec.clusterIPs[0]",
                    "None",
                    "may not be set to 'None' for " + type + " services");
        }
        if (external) {
            validateExternalName(spec, errors);
        }
        errors.addAll(ObjectMetaValidation.validateLabels(spec.path("selector"), "spec.selector"));
        validatePorts(spec, type, errors);
        validateAddresses(spec, errors);
        ServiceTrafficValidation.validate(spec, errors);
        return errors.causes();
    }

    private static void validateExternalName(JsonNode spec, FieldErrors errors) {
        String name = spec.path("externalName").asString("");
        if (name.isEmpty()) {
            errors.required("spec.externalName");
        } else {
            String absolute = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
            errors.invalid("spec.externalName", name, NameValidation.dnsSubdomain(absolute));
        }
        if (!spec.path("clusterIP").asString("").isEmpty()) {
            errors.forbidden("spec.clusterIPs", "may not be set for ExternalName services");
        }
    }

    private static void validatePorts(JsonNode spec, String type, FieldErrors errors) {
        List<ObjectNode> ports = Json.objectsAt(spec, "ports");
        Set<String> names = new HashSet<>();
        Set<String> numbers = new HashSet<>();
        for (int i = 0; i < ports.size(); i++) {
            String path = "spec.ports[" + i + "]";
            validatePortName(ports.get(i), path + ".name", ports.size() > 1, names, errors);
            validatePortNumber(ports.get(i), path, numbers, errors);
            long port = ports.get(i).path("port").asLong(0);
            if (port == KUBELET_PORT && type.equals("LoadBalancer")) {
                errors.invalid(
                        path,
                        port,
                        "may not expose port 10250 externally since it is used by kubelet");
            }
            if (ports.get(i).path("nodePort").asInt(0) != 0 && type.equals("ClusterIP")) {
                errors.forbidden(path + ".nodePort", "may not be used when `type` is 'ClusterIP'");
            }
        }
    }

    private static void validatePortName(
            ObjectNode port, String path, boolean needed, Set<String> names, FieldErrors errors) {
        String name = port.path("name").asString("");
        if (name.isEmpty()) {
            if (needed) {
                errors.required(path);
            }
            return;
        }
        errors.invalid(path, name, NameValidation.dnsLabel(name));
        if (!names.add(name)) {
            errors.duplicate(path, name);
        }
    }

    private static void validatePortNumber(
            ObjectNode port, String path, Set<String> numbers, FieldErrors errors) {
        long number = port.path("port").asLong(0);
        NameValidation.portNumber(number)
                .forEach(text -> errors.invalid(path + ".port", number, text));
        JsonNode target = port.path("targetPort");
        if (port.has("appProtocol")) {
            String protocol = port.path("appProtocol").asString("");
            errors.invalid(path + ".appProtocol", protocol, NameValidation.qualifiedName(protocol));
        }
        if (!target.isString()) {
            NameValidation.portNumber(target.asLong(0))
                    .forEach(text -> errors.invalid(path + ".targetPort", target.asLong(0), text));
        } else {
            String name = target.asString("");
            errors.invalid(path + ".targetPort", name, NameValidation.portName(name));
        }
        if (!numbers.add(number + "/" + port.path("protocol").asString(""))) {
            errors.duplicateValue(path, port);
        }
    }

    private static void validateAddresses(JsonNode spec, FieldErrors errors) {
        String first = spec.path("clusterIPs").path(0).asString("");
        String address = spec.path("clusterIP").asString(first);
        if (!address.isEmpty() && !address.equals("None") && !IpAddress.isValid(address)) {
            errors.invalid("spec.clusterIPs[0]", address, IpValidation.INVALID_MESSAGE);
        }
        if (!first.isEmpty() && !first.equals(address)) {
            errors.invalidValue(
                    "spec.clusterIPs",
                    spec.path("clusterIPs"),
                    "first value must match `clusterIP`");
        }
        JsonNode external = spec.path("externalIPs");
        for (int i = 0; i < external.size(); i++) {
            String ip = external.get(i).asString("");
            if (!IpAddress.isValid(ip)) {
                errors.invalid("spec.externalIPs[" + i + "]", ip, IpValidation.INVALID_MESSAGE);
            } else {
                errors.invalid(
                        "spec.externalIPs[" + i + "]", ip, IpValidation.specialAddressErrors(ip));
            }
        }
    }

    static List<Cause> validateUpdate(ObjectNode service, ObjectNode old) {
        var errors = new FieldErrors();
        errors.addAll(validate(service));
        String before = Json.text(old, "spec", "clusterIP");
        String after = Json.text(service, "spec", "clusterIP");
        boolean becomesExternal = Json.text(service, "spec", "type").equals("ExternalName");
        if (!before.isEmpty() && !becomesExternal && !after.equals(before)) {
            errors.invalidValue(
                    "spec.clusterIPs[0]", "[\"" + after + "\"]", "may not change once set");
        }
        return errors.causes();
    }
}
