package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.HashSet;
import java.util.Set;

/** Validates a container's ports as upstream does. */
final class ContainerPortValidation {

    private ContainerPortValidation() {}

    /**
     * Validates a container's ports, and adds its host ports to {@code hostPorts}.
     *
     * @param hostPorts the host ports of the Pod's preceding containers
     */
    static void validate(Field ports, boolean hostNetwork, Set<String> hostPorts) {
        Set<String> names = new HashSet<>();
        for (Field port : ports.items()) {
            if (!port.get("name").isEmpty()) {
                port.get("name").requireNewName(NameValidation::portName, names);
            }
            validateNumbers(port, hostNetwork);
            Field host = port.get("hostPort");
            if (host.number() != 0) {
                String protocol = port.get("protocol").or("TCP").text();
                host.requireNew(
                        protocol + "/" + port.get("hostIP").text() + "/" + host.number(),
                        hostPorts);
            }
        }
    }

    private static void validateNumbers(Field port, boolean hostNetwork) {
        Field container = port.get("containerPort");
        if (container.number() == 0) {
            container.required("");
        } else {
            container.checkPort();
        }
        Field host = port.get("hostPort");
        if (host.number() != 0) {
            host.checkPort();
            host.invalidIf(
                    hostNetwork && host.number() != container.number(),
                    "must match `containerPort` when `hostNetwork` is true");
        }
    }
}
