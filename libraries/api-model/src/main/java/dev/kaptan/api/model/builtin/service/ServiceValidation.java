package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Validates Services as upstream does. */
final class ServiceValidation {

    private ServiceValidation() {}

    static List<Cause> validate(ObjectNode service, KubernetesRelease release) {
        Field field = Field.of(service);
        FieldErrors errors = field.errors();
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
        ClusterIpValidation.validate(field.get("spec"));
        field.get("spec", "externalIPs").items().forEach(ip -> ip.check(IpFields::endpointAddress));
        ServiceTrafficValidation.validate(field, release);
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
    }

    private static void validatePorts(JsonNode spec, String type, FieldErrors errors) {
        List<ObjectNode> ports = Json.objectsAt(spec, "ports");
        Set<String> names = new HashSet<>();
        Set<String> numbers = new HashSet<>();
        Set<String> nodePorts = new HashSet<>();
        for (int i = 0; i < ports.size(); i++) {
            String path = "spec.ports[" + i + "]";
            validatePortName(ports.get(i), path + ".name", ports.size() > 1, names, errors);
            validatePortNumber(ports.get(i), path, numbers, errors);
            Field nodePort = new Field(ports.get(i), path, errors).get("nodePort");
            if (nodePort.isSet()
                    && !nodePorts.add(
                            nodePort.text() + "/" + Json.text(ports.get(i), "protocol"))) {
                nodePort.duplicate();
            }
            if (nodePort.isSet() && type.equals("ClusterIP")) {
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

    static List<Cause> validateUpdate(
            ObjectNode service, ObjectNode old, KubernetesRelease release) {
        var errors = new FieldErrors();
        errors.addAll(validate(service, release));
        if (Stream.of(service, old)
                .allMatch(each -> Json.text(each, "spec", "type").equals("LoadBalancer"))) {
            Field balancerClass = new Field(service, "", errors).get("spec", "loadBalancerClass");
            balancerClass.invalidIf(
                    balancerClass.differsFrom(Field.of(old).get("spec", "loadBalancerClass")),
                    "may not change once set");
        }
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
