package dev.kaptan.junit.server;

import dev.kaptan.api.engine.endpoints.loopback.ProxiedRequestHandler;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.status.ApiException;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Stubs a simulated node's responses to requests for volume and snapshot directories. No directory
 * is created.
 */
public final class NodeDirectoryRequestStub {
    public static final ProxiedRequestHandler HANDLER = NodeDirectoryRequestStub::respond;

    private static final Pattern FILES = Pattern.compile("(/(volumes|snapshots)/[^/]+)(/content)?");

    private NodeDirectoryRequestStub() {}

    private static ApiResponse.Document respond(ApiResponse request, String method) {
        if (request instanceof ApiResponse.ExtensionServer) {
            throw ApiException.notImplemented(
                    "kaptan-junit does not support extension API servers");
        }
        var path = FILES.matcher(request instanceof ApiResponse.Proxy to ? to.path() : "");
        if (!path.matches() || ((ApiResponse.Proxy) request).nodeName() == null) {
            throw ApiException.notImplemented(
                    "kaptan-junit simulates Pods: they have no containers to connect to");
        }
        var json =
                method.equals("PUT")
                        ? "{\"path\":\"/var/lib/simulated" + path.group(1) + "\",\"ready\":true}"
                        : "{}";
        return new ApiResponse.Document(
                200,
                "application/json",
                ApiResponse.Content.of(json.getBytes(StandardCharsets.UTF_8)),
                List.of(),
                Map.of());
    }
}
