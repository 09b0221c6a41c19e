package dev.kaptan.api.engine.rest.subresource;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.Proxy;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.net.URI;
import java.net.URISyntaxException;

/**
 * Resolves the targets of {@code pods/proxy}, {@code services/proxy} and {@code nodes/proxy}, like
 * upstream's {@code ResourceLocation} for each kind. Rejects loopback, link-local and multicast
 * addresses, so that clients cannot reach the API server's own host.
 */
public final class ProxySubresource {

    private static final String NOT_ALLOWED = "address not allowed";

    private final ServedResources resources;
    private final ServiceProxyEndpointPicker endpoints;

    public ProxySubresource(ServedResources resources) {
        this.resources = resources;
        this.endpoints = new ServiceProxyEndpointPicker(resources);
    }

    public ApiResponse serve(ServedResource resource, ApiRequest request) {
        RequestInfo info = request.info();
        return switch (resource.kind().plural()) {
            case "pods" -> pod(resource, info);
            case "services" -> service(resource, info);
            default -> node(info);
        };
    }

    private static Proxy pod(ServedResource pods, RequestInfo info) {
        var requested = SchemeNamePort.parse(info.name(), "pod");
        ObjectNode pod = object(pods, info.namespace(), requested.name());
        int port = requested.port().isEmpty() ? firstPort(pod) : requested.portNumber();
        String address = Json.text(pod, "status", "podIP");
        return proxy(requested.tls(), requireAllowedIp(address), port, null, info);
    }

    private static int firstPort(ObjectNode pod) {
        return Json.objectsAt(pod, "spec", "containers").stream()
                .flatMap(container -> Json.objectsAt(container, "ports").stream().limit(1))
                .findFirst()
                .map(port -> port.path("containerPort").asInt(0))
                .orElse(0);
    }

    private Proxy service(ServedResource services, RequestInfo info) {
        var requested = SchemeNamePort.parse(info.name(), "service");
        ObjectNode service = object(services, info.namespace(), requested.name());
        var endpoint = endpoints.choose(service, requested, info.name());
        return proxy(
                requested.tls(), requireAllowedIp(endpoint.address()), endpoint.port(), null, info);
    }

    private Proxy node(RequestInfo info) {
        var requested = SchemeNamePort.parse(info.name(), "node");
        NodeAddress node = NodeAddress.of(resources, requested.name());
        // Clients assume the standard port, which only one of the kubelets of a host can have.
        if (requested.port().isEmpty()
                || requested.portNumber() == node.port()
                || requested.portNumber() == NodeAddress.DEFAULT_KUBELET_PORT) {
            return proxy(true, node.host(), node.port(), node.name(), info);
        }
        return proxy(
                requested.tls(),
                requireAllowedIp(node.nodeHost()),
                requested.portNumber(),
                null,
                info);
    }

    private static ObjectNode object(ServedResource resource, String namespace, String name) {
        StoredObject stored = resource.read(resource.key(namespace, name));
        if (stored == null) {
            throw ApiException.notFound("", resource.kind().plural(), name);
        }
        return stored.object();
    }

    /** Returns the IP address if it may be proxied to. */
    static String requireAllowedIp(String address) {
        try {
            var ip = IpAddress.parse(address).toInetAddress();
            if (!ip.isLoopbackAddress()
                    && !ip.isLinkLocalAddress()
                    && !ip.isMulticastAddress()
                    && !ip.isAnyLocalAddress()
                    && !address.equals("255.255.255.255")) {
                return ip.getHostAddress();
            }
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest(NOT_ALLOWED);
        }
        throw ApiException.badRequest(NOT_ALLOWED);
    }

    /** Returns the proxy target. A port of 0 selects the scheme's default port. */
    private static Proxy proxy(
            boolean tls, String host, int port, @Nullable String nodeName, RequestInfo info) {
        if (port < 0 || port > 0xffff) {
            throw ApiException.badRequest("invalid port in \"%s\"".formatted(info.name()));
        }
        int used = port != 0 ? port : tls ? 443 : 80;
        int end = endOfPrefix(info);
        return new Proxy(
                tls,
                host,
                used,
                nodeName,
                encoded(info.path().substring(0, end)),
                encoded(backendPath(info)));
    }

    /** Returns the path to request from the backend; empty if the client gave none. */
    static String backendPath(RequestInfo info) {
        return info.path().substring(endOfPrefix(info));
    }

    /** Returns the index after {@code proxy} in the path, where the backend's path starts. */
    private static int endOfPrefix(RequestInfo info) {
        int segments = info.namespace().isEmpty() ? 5 : 7;
        String path = info.path();
        int at = 0;
        for (int found = 0; found < segments; found++) {
            while (path.charAt(at) == '/') {
                at++;
            }
            int end = path.indexOf('/', at);
            at = end < 0 ? path.length() : end;
        }
        return at;
    }

    private static String encoded(String path) {
        try {
            return path.isEmpty() ? "" : new URI("http", "host", path, null).getRawPath();
        } catch (URISyntaxException e) {
            throw ApiException.badRequest("invalid path: " + e.getMessage());
        }
    }
}
