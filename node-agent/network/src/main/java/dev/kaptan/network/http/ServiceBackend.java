package dev.kaptan.network.http;

import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;

import org.jspecify.annotations.Nullable;

/**
 * A Service port that requests are forwarded to.
 *
 * @param name the port name, or null if it is given by number
 * @param number the port number, or 0 if it is given by name
 */
public record ServiceBackend(ObjectKey service, @Nullable String name, int number) {

    /** Returns the TCP port of the Service that this backend names, or null if it has none. */
    @Nullable ServicePort portOf(Service named) {
        return named.getSpec().getPorts().stream()
                .filter(port -> port.getProtocol() == null || port.getProtocol().equals("TCP"))
                .filter(port ->
                        name == null ? port.getPort() == number : name.equals(port.getName()))
                .findFirst()
                .orElse(null);
    }
}
