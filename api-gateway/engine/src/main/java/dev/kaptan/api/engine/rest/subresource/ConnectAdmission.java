package dev.kaptan.api.engine.rest.subresource;

import dev.kaptan.api.engine.admission.AdmissionChain;
import dev.kaptan.api.engine.admission.WriteSideEffects;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.rest.write.WriteTarget;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Subresource;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;

import tools.jackson.databind.node.ObjectNode;

import java.util.HashMap;
import java.util.List;

/**
 * Runs admission before a client is connected to a Pod, Service or Node, like upstream's {@code
 * ConnectResource}. The admitted object holds the client's query options, such as {@code
 * PodExecOptions}.
 */
public final class ConnectAdmission {

    private static final List<String> FLAGS = List.of("stdin", "stdout", "stderr", "tty");

    private final AdmissionChain admission;

    public ConnectAdmission(AdmissionChain admission) {
        this.admission = admission;
    }

    /**
     * Runs admission for a connect request.
     *
     * @return the request, with any changes that webhooks made to its options
     * @throws ApiException if a webhook or policy rejects the request
     */
    ApiRequest admit(ServedResource resource, Subresource subresource, ApiRequest request) {
        ObjectNode options = Json.object().put("kind", subresource.kind()).put("apiVersion", "v1");
        QueryParameters query = request.query();
        switch (subresource.name()) {
            case "proxy" -> options.put("path", ProxySubresource.backendPath(request.info()));
            case "portforward" -> copyPorts(query, options);
            default -> copyStreams(query, options);
        }
        ObjectNode requested = options.deepCopy();
        var info = request.info();
        // Never a dry run: any dryRun query parameter is meant for the proxied server.
        var target =
                new WriteTarget(
                        resource,
                        info.subresource(),
                        info.namespace(),
                        info.name(),
                        request.user(),
                        "",
                        false);
        try (var effects = new WriteSideEffects()) {
            var connection = target.admission(Operation.CONNECT, options, null, effects);
            admission.mutate(connection);
            admission.validate(connection);
        }
        return options.equals(requested) ? request : changed(request, subresource, options);
    }

    private static ApiRequest changed(
            ApiRequest request, Subresource subresource, ObjectNode options) {
        if (subresource.name().equals("proxy")) {
            String path = request.info().path();
            int end = path.length() - ProxySubresource.backendPath(request.info()).length();
            return request.with(
                    request.info().withPath(path.substring(0, end) + Json.text(options, "path")),
                    request.query());
        }
        var query = new HashMap<>(request.query().values());
        FLAGS.forEach(flag ->
                query.put(flag, List.of(options.path(flag).asBoolean(false) ? "true" : "false")));
        query.put("container", List.of(Json.text(options, "container")));
        for (String list : List.of("command", "ports")) {
            query.put(
                    list, options.path(list).valueStream().map(each -> each.asString("")).toList());
        }
        return request.with(request.info(), new QueryParameters(query));
    }

    private static void copyPorts(QueryParameters query, ObjectNode options) {
        for (String ports : query.all("ports")) {
            for (String port : ports.split(",")) {
                if (port.matches("\\d{1,5}")) {
                    options.withArray("ports").add(Integer.parseInt(port));
                }
            }
        }
    }

    private static void copyStreams(QueryParameters query, ObjectNode options) {
        for (String flag : FLAGS) {
            if (query.flag(flag)) {
                options.put(flag, true);
            }
        }
        String container = query.first("container");
        if (!container.isEmpty()) {
            options.put("container", container);
        }
        query.all("command").forEach(options.withArray("command")::add);
        if (options.path("command").isEmpty()) {
            options.remove("command");
        }
    }
}
