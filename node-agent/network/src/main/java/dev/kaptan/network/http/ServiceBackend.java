package dev.kaptan.network.http;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;

import org.jspecify.annotations.Nullable;

/**
 * A Service port that requests are forwarded to.
 *
 * @param name the port name, or null if it is given by number
 * @param number the port number, or 0 if it is given by name
 * @param preferred the {@link BackendEndpoint#id} of the endpoint to select while it is ready
 * @param chosenBy the namespace on whose behalf the proxy connects, or empty
 */
public record ServiceBackend(
        ObjectKey service,
        @Nullable String name,
        int number,
        boolean udp,
        @Nullable Long preferred,
        String chosenBy) {
    public ServiceBackend(
            ObjectKey service,
            @Nullable String name,
            int number,
            boolean udp,
            @Nullable Long preferred) {
        this(service, name, number, udp, preferred, requireNonNullElse(service.namespace(), ""));
    }

    public ServiceBackend(ObjectKey service, @Nullable String name, int number) {
        this(service, name, number, false, null);
    }

    /** Returns a backend outside the cluster, which only {@link ExternalNameSelector} serves. */
    public static ServiceBackend external(String host, int port) {
        return new ServiceBackend(new ObjectKey(null, host), null, port);
    }

    public boolean isExternal() {
        return service.namespace() == null;
    }

    public ServiceBackend preferring(@Nullable Long endpoint) {
        return new ServiceBackend(service, name, number, udp, endpoint, chosenBy);
    }

    /** Returns this backend for an object of a namespace that need not be the Service's. */
    public ServiceBackend onBehalfOf(String namespace) {
        return new ServiceBackend(service, name, number, udp, preferred, namespace);
    }

    /** Returns the port of the Service that this backend names, or null if it has none. */
    @Nullable ServicePort portOf(Service named) {
        return named.getSpec().getPorts().stream()
                .filter(port ->
                        requireNonNullElse(port.getProtocol(), "TCP").equals(udp ? "UDP" : "TCP"))
                .filter(port ->
                        name == null ? port.getPort() == number : name.equals(port.getName()))
                .findFirst()
                .orElse(null);
    }
}
