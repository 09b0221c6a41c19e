package dev.kaptan.api.engine;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Kinds;
import dev.kaptan.api.model.kind.Subresource;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authorization.RequestInfo;

import java.util.List;
import java.util.Set;

/**
 * The paths of each kind and the methods that each path supports, as upstream's API installer
 * registers them.
 *
 * <p>Authorization uses the namespace in the request path. A cluster-scoped resource must therefore
 * have no namespaced path, or a namespace administrator could access it.
 */
final class ResourceRoutes {

    private static final Set<String> ALL_NAMESPACE_VERBS = Set.of("list", "watch");
    private static final List<String> COLLECTION_VERBS =
            List.of("list", "create", "deletecollection");
    private static final List<String> OBJECT_VERBS = List.of("get", "update", "patch", "delete");

    private ResourceRoutes() {}

    /**
     * Checks that the route exists.
     *
     * @throws ApiException NotFound if the kind has no such path, MethodNotAllowed if the path does
     *     not support the method
     */
    static void require(Kind kind, ApiRequest request) {
        RequestInfo info = request.info();
        if (kind.isTyped() && request.accept().equals("application/*")) {
            throw ApiException.notAcceptable(List.of("application/json")); // as upstream's router
        }
        if (kind.namespaced() && hasEmptyNamespace(info) && !isCollectionRequest(info)) {
            throw ApiException.badRequest("Namespace parameter required.");
        }
        if (!exists(kind, info)) {
            throw !kind.isTyped() && info.insideNamespace() == kind.namespaced()
                    ? ApiException.notFound(kind.group(), kind.plural(), info.name())
                    : ApiException.unknownPath();
        }
        if (info.subresource().equals("proxy") && request.method().equals("OPTIONS")) {
            return; // OPTIONS has no verb of its own; the proxied server handles it
        }
        boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
        if (!verbs(kind, info).contains(info.verb()) || (info.verb().equals("watch") && !reads)) {
            throw ApiException.methodNotAllowed();
        }
    }

    /** Returns the error for a path that is not served. Only the built-in APIs send a Status. */
    static ApiException unknownPath(RequestInfo info, Kinds builtIn) {
        String[] parts = info.path().split("/", -1);
        boolean hasHandler =
                switch (parts.length > 1 ? parts[1] : "") {
                    case "api", "version" -> true;
                    case "apis" -> parts.length > 2 && !builtIn.versions(parts[2]).isEmpty();
                    default -> false;
                };
        return hasHandler ? ApiException.unknownPath() : ApiException.noHandler();
    }

    private static boolean hasEmptyNamespace(RequestInfo info) {
        return info.namespace().isEmpty() && info.path().contains("/namespaces//");
    }

    private static boolean exists(Kind kind, RequestInfo info) {
        if (info.verb().equals("proxy") || hasTrailingPath(info)) {
            return false;
        }
        return info.insideNamespace() == kind.namespaced()
                ? !verbs(kind, info).isEmpty()
                : kind.namespaced() && isCollectionRequest(info) && kind.supportsVerb("list");
    }

    /** Returns whether the path continues after a subresource other than {@code proxy}. */
    private static boolean hasTrailingPath(RequestInfo info) {
        return !info.subresource().isEmpty()
                && !info.subresource().equals("proxy")
                && !info.path().replaceAll("/+$", "").endsWith("/" + info.subresource());
    }

    /** Returns the verbs that the path supports; empty if the path does not exist. */
    private static List<String> verbs(Kind kind, RequestInfo info) {
        if (!info.subresource().isEmpty()) {
            Subresource subresource = kind.subresource(info.subresource());
            return subresource == null ? List.of() : subresource.verbs();
        }
        List<String> possible = isCollectionRequest(info) ? COLLECTION_VERBS : OBJECT_VERBS;
        boolean allNamespaces = kind.namespaced() && !info.insideNamespace();
        return kind.verbs().stream()
                .filter(verb -> verb.equals("watch") || possible.contains(verb))
                .filter(verb -> !allNamespaces || ALL_NAMESPACE_VERBS.contains(verb))
                .toList();
    }

    private static boolean isCollectionRequest(RequestInfo info) {
        return info.subresource().isEmpty()
                && (info.name().isEmpty() || ALL_NAMESPACE_VERBS.contains(info.verb()));
    }
}
