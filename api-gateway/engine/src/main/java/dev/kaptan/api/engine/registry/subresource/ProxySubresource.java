package dev.kaptan.api.engine.registry.subresource;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.Proxy;
import dev.kaptan.api.engine.endpoints.request.RequestInfo;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.model.builtin.service.IpLiterals;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.net.URI;
import java.net.URISyntaxException;

/**
 * {@code pods/proxy}, {@code services/proxy} and {@code nodes/proxy}: which server a request goes
 * to, as upstream's {@code ResourceLocation} of each kind decides. Loopback, link-local and
 * multicast addresses are refused, so that nobody reaches the API server's own machine this way.
 */
public final class ProxySubresource {

    private static final String NOT_ALLOWED = "address not allowed";

    private final ServedResources resources;
    private final ServiceProxyEndpoints endpoints;

    public ProxySubresource(ServedResources resources) {
        this.resources = resources;
        this.endpoints = new ServiceProxyEndpoints(resources);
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
        var asked = SchemeNamePort.parse(info.name(), "pod");
        ObjectNode pod = object(pods, info.namespace(), asked.name());
        int port = asked.port().isEmpty() ? firstPort(pod) : asked.portNumber();
        String address = Json.text(pod, "status", "podIP");
        return proxy(asked.tls(), allowed(address), port, null, info);
    }

    private static int firstPort(ObjectNode pod) {
        return Json.objectsAt(pod, "spec", "containers").stream()
                .flatMap(container -> Json.objectsAt(container, "ports").stream().limit(1))
                .findFirst()
                .map(port -> port.path("containerPort").asInt(0))
                .orElse(0);
    }

    private Proxy service(ServedResource services, RequestInfo info) {
        var asked = SchemeNamePort.parse(info.name(), "service");
        ObjectNode service = object(services, info.namespace(), asked.name());
        var endpoint = endpoints.choose(service, asked, info.name());
        return proxy(asked.tls(), allowed(endpoint.address()), endpoint.port(), null, info);
    }

    private Proxy node(RequestInfo info) {
        var asked = SchemeNamePort.parse(info.name(), "node");
        NodeAddress node = NodeAddress.of(resources, asked.name());
        if (asked.port().isEmpty() || asked.portNumber() == node.port()) {
            return proxy(true, node.host(), node.port(), node.name(), info);
        }
        return proxy(asked.tls(), allowed(node.machine()), asked.portNumber(), null, info);
    }

    private static ObjectNode object(ServedResource resource, String namespace, String name) {
        StoredObject stored = resource.read(resource.key(namespace, name));
        if (stored == null) {
            throw ApiException.notFound("", resource.kind().plural(), name);
        }
        return stored.object();
    }

    /** An address in numbers that may be reached for a client. */
    static String allowed(String address) {
        try {
            var ip = IpLiterals.parse(address);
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

    /**
     * @param port 0 for the scheme's own
     */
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
                encoded(pathBehind(info)));
    }

    /**
     * The path that the server behind the proxy is asked for; empty where the client names none.
     */
    static String pathBehind(RequestInfo info) {
        return info.path().substring(endOfPrefix(info));
    }

    /** Behind {@code proxy} in the path, where the slash of the server's own path may follow. */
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
