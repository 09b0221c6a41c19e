package dev.kaptan.agent.handler;

import dev.kaptan.agent.spec.PodContainer;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.IntOrString;

import org.jspecify.annotations.Nullable;

/**
 * The container that a handler runs against.
 *
 * @param containerId the runtime's container ID
 * @param address the Pod IP; null if the Pod has none, as after the loss of its sandbox
 */
public record ProbeOrHookTarget(
        PodContainer container, String containerId, @Nullable String address) {

    /**
     * Returns the host that a handler connects to.
     *
     * @param named the handler's {@code host} field
     * @throws IllegalArgumentException if it is empty and the Pod has no address
     */
    String host(@Nullable String named) {
        if (named != null && !named.isEmpty()) {
            return named;
        }
        if (address == null) {
            throw new IllegalArgumentException(
                    "failed to find networking container: the Pod has no IP address");
        }
        return address;
    }

    /**
     * Resolves a port number or a named container port.
     *
     * @throws IllegalArgumentException if the container has no port of that name
     */
    public int port(IntOrString port) {
        if (port.getIntVal() != null) {
            return port.getIntVal();
        }
        var name = port.getStrVal();
        return container.spec().getPorts().stream()
                .filter(declared -> name.equals(declared.getName()))
                .map(ContainerPort::getContainerPort)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("port \"" + name + "\" not found"));
    }
}
