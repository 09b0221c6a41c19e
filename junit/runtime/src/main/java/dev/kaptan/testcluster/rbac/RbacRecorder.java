package dev.kaptan.testcluster.rbac;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.exploration.gateway.ClientRequest;
import dev.kaptan.exploration.gateway.RequestInterceptor;

import java.net.HttpURLConnection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Records which verbs each client uses on which resources. Thread-safe. */
public final class RbacRecorder implements RequestInterceptor {

    /**
     * @param namespace empty for a cluster-wide request
     */
    private record Access(
            String client, String namespace, String group, String resource, String verb) {}

    /** Resources that every authenticated user may create. */
    private static final Set<String> SELF_REVIEWS =
            Set.of("selfsubjectaccessreviews", "selfsubjectrulesreviews", "selfsubjectreviews");

    private static final Set<String> STREAMS =
            Set.of("pods/exec", "pods/attach", "pods/portforward");

    private final Set<Access> accesses = ConcurrentHashMap.newKeySet();

    @Override
    public ApiResponse intercept(ClientRequest request, Next next) throws InterruptedException {
        var info = request.info();
        if (!info.resourceRequest() || SELF_REVIEWS.contains(info.resource())) {
            return next.proceed();
        }
        record(request, info.verb());
        var response = next.proceed();
        // An apply or update that creates the object needs this verb too, as does a stream
        // (KEP-4006).
        if (STREAMS.contains(request.resource())
                || (response instanceof ApiResponse.Document document
                        && document.code() == HttpURLConnection.HTTP_CREATED)) {
            record(request, "create");
        }
        return response;
    }

    private void record(ClientRequest request, String verb) {
        var info = request.info();
        var namespace = info.insideNamespace() ? info.namespace() : "";
        accesses.add(
                new Access(
                        request.caller().name(),
                        namespace,
                        info.apiGroup(),
                        request.resource(),
                        verb));
    }

    /**
     * Returns a ClusterRole and Roles as YAML. A Role omits what the ClusterRole allows.
     *
     * @throws IllegalArgumentException if the client has made no request for a resource
     */
    public String roles(String client) {
        var byNamespace =
                accesses.stream()
                        .filter(each -> each.client.equals(client))
                        .filter(each ->
                                each.namespace.isEmpty()
                                        || !accesses.contains(
                                                new Access(
                                                        client,
                                                        "",
                                                        each.group,
                                                        each.resource,
                                                        each.verb)))
                        .collect(
                                Collectors.groupingBy(
                                        Access::namespace, TreeMap::new, Collectors.toList()));
        if (byNamespace.isEmpty()) {
            throw new IllegalArgumentException(
                    "the client '%s' has made no request; the clients are %s"
                            .formatted(
                                    client,
                                    accesses.stream()
                                            .map(Access::client)
                                            .distinct()
                                            .sorted()
                                            .toList()));
        }
        return byNamespace.entrySet().stream()
                .map(each -> role(client, each.getKey(), each.getValue()))
                .collect(Collectors.joining("---\n"));
    }

    private static String role(String name, String namespace, List<Access> accesses) {
        var rules = new TreeMap<String, SortedSet<String>>();
        for (var access : accesses) {
            var target =
                    "- apiGroups: [\"%s\"]\n  resources: [%s]\n"
                            .formatted(access.group, access.resource);
            rules.computeIfAbsent(target, any -> new TreeSet<>()).add(access.verb);
        }
        var yaml =
                new StringBuilder("apiVersion: rbac.authorization.k8s.io/v1\n")
                        .append("kind: ")
                        .append(namespace.isEmpty() ? "ClusterRole" : "Role")
                        .append("\nmetadata:\n  name: \"")
                        .append(name)
                        .append("\"\n")
                        .append(namespace.isEmpty() ? "" : "  namespace: \"" + namespace + "\"\n")
                        .append("rules:\n");
        rules.forEach((target, verbs) ->
                yaml.append(target).append("  verbs: ").append(verbs).append('\n'));
        return yaml.toString();
    }
}
