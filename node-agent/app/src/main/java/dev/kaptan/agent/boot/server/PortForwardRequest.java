package dev.kaptan.agent.boot.server;

import dev.kaptan.agent.lookup.PodOrContainerLookupException;

import org.springframework.web.util.UriComponents;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The ports that a client wants forwarded.
 *
 * @param ports the port numbers; empty for SPDY, where each stream names its port
 */
record PortForwardRequest(String sandboxId, List<Integer> ports) {

    static final String ATTRIBUTE = "kaptan.port-forward";

    PortForwardRequest {
        ports = List.copyOf(ports);
    }

    /** Parses the ports from {@code port} (kubelet API) or {@code ports} (API server). */
    static List<Integer> ports(UriComponents uri) {
        return Stream.of("port", "ports")
                .flatMap(name -> uri.getQueryParams().getOrDefault(name, List.of()).stream())
                .filter(Objects::nonNull)
                .flatMap(ports -> Arrays.stream(ports.replace("%2C", ",").split(",")))
                .map(PortForwardRequest::port)
                .toList();
    }

    private static int port(String text) {
        try {
            int port = Integer.parseInt(text);
            if (port > 0 && port <= 0xffff) {
                return port;
            }
        } catch (NumberFormatException e) {
            throw PodOrContainerLookupException.badRequest(
                    "unable to parse \"%s\" as a port".formatted(text));
        }
        throw PodOrContainerLookupException.badRequest("port \"%s\" must be > 0".formatted(text));
    }
}
