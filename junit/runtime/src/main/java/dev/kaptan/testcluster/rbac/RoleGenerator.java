package dev.kaptan.testcluster.rbac;

import dev.kaptan.observation.gateway.AccessRecorder;
import dev.kaptan.plugin.authorization.RequestInfo;

import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Derives the smallest roles that allow the recorded requests of a client. */
public final class RoleGenerator {

    /**
     * @param namespace empty for a cluster-wide request
     */
    private record Access(String namespace, String group, String resource, String verb) {

        static Access of(RequestInfo info) {
            return new Access(
                    info.insideNamespace() ? info.namespace() : "",
                    info.apiGroup(),
                    info.resource()
                            + (info.subresource().isEmpty() ? "" : "/" + info.subresource()),
                    info.verb());
        }

        Access clusterWide() {
            return new Access("", group, resource, verb);
        }
    }

    /** Resources that every authenticated user may create. */
    private static final Set<String> SELF_REVIEWS =
            Set.of("selfsubjectaccessreviews", "selfsubjectrulesreviews", "selfsubjectreviews");

    private RoleGenerator() {}

    /**
     * Returns a ClusterRole and Roles as YAML. A Role omits what the ClusterRole allows.
     *
     * @throws IllegalArgumentException if the client has made no request for a resource
     */
    public static String roles(AccessRecorder recorder, String client) {
        var accesses =
                recorder.requestsOf(client).stream()
                        .filter(info ->
                                info.resourceRequest() && !SELF_REVIEWS.contains(info.resource()))
                        .map(Access::of)
                        .collect(Collectors.toSet());
        var byNamespace =
                accesses.stream()
                        .filter(each ->
                                each.namespace.isEmpty() || !accesses.contains(each.clusterWide()))
                        .collect(
                                Collectors.groupingBy(
                                        Access::namespace, TreeMap::new, Collectors.toList()));
        if (byNamespace.isEmpty()) {
            throw new IllegalArgumentException(
                    "the client '%s' has made no request; the clients are %s"
                            .formatted(client, recorder.clients()));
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
