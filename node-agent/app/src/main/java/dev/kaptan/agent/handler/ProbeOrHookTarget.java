package dev.kaptan.agent.handler;

import dev.kaptan.agent.spec.PodContainer;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.IntOrString;

/**
 * The container that a handler runs against.
 *
 * @param containerId the runtime's container ID
 * @param address the Pod IP
 */
public record ProbeOrHookTarget(PodContainer container, String containerId, String address) {

    /** Resolves a port number or a named container port. */
    int port(IntOrString port) {
        if (port.getIntVal() != null) {
            return port.getIntVal();
        }
        var name = port.getStrVal();
        return container.spec().getPorts().stream()
                .filter(declared -> name.equals(declared.getName()))
                .map(ContainerPort::getContainerPort)
                .findFirst()
                .orElseGet(() -> parse(name));
    }

    private static int parse(String name) {
        try {
            return Integer.parseInt(name);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("couldn't find port: \"" + name + "\"", e);
        }
    }
}
