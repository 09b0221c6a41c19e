package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates a container's ports as upstream does. */
final class ContainerPortValidation {

    private ContainerPortValidation() {}

    /**
     * Validates a container's ports, and adds its host ports to {@code hostPorts}.
     *
     * @param hostPorts the host ports of the Pod's preceding containers
     */
    static void validate(
            ObjectNode container,
            String path,
            boolean hostNetwork,
            Set<String> hostPorts,
            FieldErrors errors) {
        Set<String> names = new HashSet<>();
        List<ObjectNode> ports = Json.objectsAt(container, "ports");
        for (int i = 0; i < ports.size(); i++) {
            String place = path + "[" + i + "]";
            validateName(ports.get(i), place, names, errors);
            validateNumbers(ports.get(i), place, hostNetwork, errors);
            validateUniqueHostPort(ports.get(i), place, hostPorts, errors);
        }
    }

    private static void validateName(
            ObjectNode port, String path, Set<String> names, FieldErrors errors) {
        String name = port.path("name").asString("");
        if (name.isEmpty()) {
            return;
        }
        List<String> wrong = NameValidation.portName(name);
        errors.invalid(path + ".name", name, wrong);
        if (wrong.isEmpty() && !names.add(name)) {
            errors.duplicate(path + ".name", name);
        }
    }

    private static void validateNumbers(
            ObjectNode port, String path, boolean hostNetwork, FieldErrors errors) {
        long containerPort = port.path("containerPort").asLong(0);
        if (containerPort == 0) {
            errors.required(path + ".containerPort");
        } else {
            NameValidation.portNumber(containerPort)
                    .forEach(text -> errors.invalid(path + ".containerPort", containerPort, text));
        }
        long hostPort = port.path("hostPort").asLong(0);
        if (hostPort != 0) {
            NameValidation.portNumber(hostPort)
                    .forEach(text -> errors.invalid(path + ".hostPort", hostPort, text));
        }
        if (hostNetwork && hostPort != 0 && hostPort != containerPort) {
            errors.invalid(
                    path + ".hostPort",
                    hostPort,
                    "must match `containerPort` when `hostNetwork` is true");
        }
    }

    private static void validateUniqueHostPort(
            ObjectNode port, String path, Set<String> hostPorts, FieldErrors errors) {
        long number = port.path("hostPort").asLong(0);
        String key =
                "%s/%s/%d"
                        .formatted(
                                port.path("protocol").asString("TCP"),
                                port.path("hostIP").asString(""),
                                number);
        if (number != 0 && !hostPorts.add(key)) {
            errors.duplicate(path + ".hostPort", key);
        }
    }
}
