package dev.kaptan.api.engine.rest.subresource;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.authorization.PermissionChecker;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.NodeStream;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.node.ObjectNode;

import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;

/**
 * Resolves Pod log, exec, attach and port-forward requests to kubelet paths on the Pod's node, like
 * upstream's {@code LogLocation}, {@code ExecLocation}, {@code AttachLocation} and {@code
 * PortForwardLocation}.
 */
public final class PodStreamResolver {

    /**
     * The query parameters of {@code pods/log} that the kubelet's {@code containerLogs} accepts.
     */
    private static final List<String> LOG_PARAMETERS =
            List.of("sinceSeconds", "sinceTime", "tailLines", "limitBytes", "stream");

    private static final List<String> LOG_FLAGS = List.of("follow", "previous", "timestamps");

    private final ServedResources resources;
    private final PermissionChecker permissions;

    public PodStreamResolver(ServedResources resources, PermissionChecker permissions) {
        this.resources = resources;
        this.permissions = permissions;
    }

    public ApiResponse log(ServedResource pods, ApiRequest request) {
        QueryParameters query = request.query();
        requireLogOptions(request.info().name(), query);

        ObjectNode pod = pod(pods, request);
        String container = PodContainerResolver.choose(pod, query.first("container"));
        if (Json.text(pod, "spec", "nodeName").isEmpty()) {
            return new ApiResponse.Document(
                    200,
                    "text/plain",
                    ApiResponse.Content.of(new byte[0]),
                    List.of(),
                    java.util.Map.of());
        }
        var parameters = new ArrayList<String>();
        for (String name : LOG_PARAMETERS) {
            if (!query.first(name).isEmpty()) {
                parameters.add(name + "=" + encoded(query.first(name)));
            }
        }
        LOG_FLAGS.stream().filter(query::flag).forEach(name -> parameters.add(name + "=true"));
        return onNode(pod, path("containerLogs", pod, container), parameters, false);
    }

    private static void requireLogOptions(String pod, QueryParameters query) {
        var causes = new ArrayList<Cause>();
        requireAtLeast(query, "tailLines", 0, "must be greater than or equal to 0", causes);
        requireAtLeast(query, "limitBytes", 1, "must be greater than 0", causes);
        if (query.has("sinceSeconds") && !query.first("sinceTime").isEmpty()) {
            causes.add(
                    new Cause(
                            "FieldValueForbidden",
                            "Forbidden: at most one of `sinceTime` or `sinceSeconds` may be"
                                    + " specified",
                            "[]"));
        } else {
            requireAtLeast(query, "sinceSeconds", 1, "must be greater than 0", causes);
        }
        if (!causes.isEmpty()) {
            throw ApiException.invalid("", "PodLogOptions", pod, causes);
        }
    }

    private static void requireAtLeast(
            QueryParameters query, String name, long least, String rule, List<Cause> causes) {
        var value = query.number(name);
        if (value != null && value < least) {
            causes.add(
                    new Cause("FieldValueInvalid", "Invalid value: " + value + ": " + rule, name));
        }
    }

    /** Opens a bidirectional stream: {@code exec}, {@code attach} or {@code portforward}. */
    ApiResponse open(ServedResource pods, String subresource, ApiRequest request) {
        requireCreate(request);
        return switch (subresource) {
            case "exec" -> exec(pods, request);
            case "attach" -> attach(pods, request);
            default -> portForward(pods, request);
        };
    }

    private ApiResponse exec(ServedResource pods, ApiRequest request) {
        ObjectNode pod = pod(pods, request);
        QueryParameters query = request.query();
        if (query.all("command").isEmpty()) {
            throw ApiException.badRequest("you must specify at least 1 command");
        }
        var parameters = streams(query);
        query.all("command").forEach(word -> parameters.add("command=" + encoded(word)));
        return stream("exec", pod, query, parameters);
    }

    private ApiResponse attach(ServedResource pods, ApiRequest request) {
        ObjectNode pod = pod(pods, request);
        return stream("attach", pod, request.query(), streams(request.query()));
    }

    private ApiResponse portForward(ServedResource pods, ApiRequest request) {
        ObjectNode pod = pod(pods, request);
        requireNode(pod);
        var ports = request.query().all("ports");
        var parameters =
                ports.isEmpty()
                        ? List.<String>of()
                        : List.of("port=" + encoded(String.join(",", ports)));
        String path =
                "/portForward/"
                        + Json.text(pod, "metadata", "namespace")
                        + "/"
                        + Json.text(pod, "metadata", "name");
        return onNode(pod, path, parameters, true);
    }

    /**
     * Requires permission for the create verb even for a GET. WebSocket requests start with GET,
     * which read-only roles allow (KEP-4006).
     */
    private void requireCreate(ApiRequest request) {
        if (!request.info().verb().equals("create")) {
            permissions.require(request.user(), request.info().withVerb("create"));
        }
    }

    private ApiResponse stream(
            String verb, ObjectNode pod, QueryParameters query, List<String> parameters) {
        if (parameters.stream()
                .noneMatch(
                        parameter -> parameter.endsWith("put=1") || parameter.equals("error=1"))) {
            throw ApiException.badRequest("you must specify at least one of stdin, stdout, stderr");
        }
        String container = PodContainerResolver.choose(pod, query.first("container"));
        requireNode(pod);
        PodContainerResolver.requireNotCompleted(pod);
        return onNode(pod, path(verb, pod, container), parameters, true);
    }

    private static List<String> streams(QueryParameters query) {
        var parameters = new ArrayList<String>();
        if (query.flag("stdin")) {
            parameters.add("input=1");
        }
        if (query.flag("stdout")) {
            parameters.add("output=1");
        }
        if (query.flag("stderr")) {
            parameters.add("error=1");
        }
        if (query.flag("tty")) {
            parameters.add("tty=1");
        }
        return parameters;
    }

    private static ObjectNode pod(ServedResource pods, ApiRequest request) {
        var info = request.info();
        StoredObject stored = pods.read(pods.key(info.namespace(), info.name()));
        if (stored == null) {
            throw ApiException.notFound("", "pods", info.name());
        }
        return stored.object();
    }

    private static void requireNode(ObjectNode pod) {
        if (Json.text(pod, "spec", "nodeName").isEmpty()) {
            throw ApiException.badRequest(
                    "pod %s does not have a host assigned"
                            .formatted(Json.text(pod, "metadata", "name")));
        }
    }

    private static String path(String verb, ObjectNode pod, String container) {
        return "/%s/%s/%s/%s"
                .formatted(
                        verb,
                        Json.text(pod, "metadata", "namespace"),
                        Json.text(pod, "metadata", "name"),
                        container);
    }

    private NodeStream onNode(
            ObjectNode pod, String path, List<String> parameters, boolean upgrade) {
        NodeAddress node = NodeAddress.of(resources, Json.text(pod, "spec", "nodeName"));
        String query = parameters.isEmpty() ? "" : "?" + String.join("&", parameters);
        return new NodeStream(node.host(), node.port(), node.name(), path + query, upgrade);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }
}
