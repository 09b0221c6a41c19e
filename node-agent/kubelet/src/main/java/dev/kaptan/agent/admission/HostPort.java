package dev.kaptan.agent.admission;

import dev.kaptan.agent.spec.PodContainer;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.Pod;

import java.util.List;
import java.util.Objects;

/** A port that a Pod occupies on its node's address. */
record HostPort(String protocol, String address, int number) {
    private static final String ANY = "0.0.0.0";

    /**
     * Returns the Pod's host ports. Omits init containers, which exit before the main containers
     * start.
     */
    static List<HostPort> of(Pod pod) {
        return PodContainer.all(pod).stream()
                .filter(container -> container.role() != PodContainer.ContainerRole.INIT)
                .flatMap(container -> container.spec().getPorts().stream())
                .filter(port -> port.getHostPort() != null && port.getHostPort() > 0)
                .map(HostPort::of)
                .toList();
    }

    private static HostPort of(ContainerPort port) {
        var address = Objects.requireNonNullElse(port.getHostIP(), "");
        return new HostPort(
                Objects.requireNonNullElse(port.getProtocol(), "TCP"),
                address.isEmpty() ? ANY : address,
                port.getHostPort());
    }

    boolean conflictsWith(HostPort other) {
        return number == other.number
                && protocol.equals(other.protocol)
                && (address.equals(other.address)
                        || address.equals(ANY)
                        || other.address.equals(ANY));
    }
}
