package dev.kaptan.agent.boot.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.agent.lookup.PodOrContainerLookupException;
import dev.kaptan.agent.portforward.SpdyPortForwarder;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.WebSocketHttpHeaders;
import org.springframework.web.socket.server.HandshakeInterceptor;
import org.springframework.web.util.UriComponentsBuilder;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Resolves the Pod before the WebSocket opens, so that errors can be returned as an HTTP status.
 */
final class PortForwardInterceptor implements HandshakeInterceptor {

    private final ContainerResolver targets;

    PortForwardInterceptor(ContainerResolver targets) {
        this.targets = targets;
    }

    @Override
    public boolean beforeHandshake(
            ServerHttpRequest request,
            ServerHttpResponse response,
            WebSocketHandler handler,
            Map<String, Object> attributes)
            throws IOException {
        try {
            attributes.put(PortForwardRequest.ATTRIBUTE, read(request));
            return true;
        } catch (PodOrContainerLookupException e) {
            response.setStatusCode(HttpStatusCode.valueOf(e.status()));
            response.getBody().write(String.valueOf(e.getMessage()).getBytes(UTF_8));
            return false;
        }
    }

    private PortForwardRequest read(ServerHttpRequest request) {
        var uri = UriComponentsBuilder.fromUri(request.getURI()).build();
        var path = uri.getPathSegments();
        var ports = PortForwardRequest.ports(uri);
        var protocols =
                request.getHeaders()
                        .getOrDefault(WebSocketHttpHeaders.SEC_WEBSOCKET_PROTOCOL, List.of());
        if (ports.isEmpty() && !String.join(",", protocols).contains(SpdyPortForwarder.TUNNELLED)) {
            throw PodOrContainerLookupException.badRequest("query parameter \"port\" is required");
        }
        return new PortForwardRequest(targets.sandbox(path.get(1), path.get(2)), ports);
    }

    @Override
    public void afterHandshake(
            ServerHttpRequest request,
            ServerHttpResponse response,
            WebSocketHandler handler,
            @Nullable Exception failure) {}
}
