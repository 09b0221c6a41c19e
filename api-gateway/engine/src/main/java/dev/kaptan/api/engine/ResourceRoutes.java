package dev.kaptan.api.engine;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.RequestInfo;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Subresource;
import dev.kaptan.api.model.status.ApiException;

import java.util.List;
import java.util.Set;

/**
 * The paths of each kind and the methods that each path takes, as upstream's API installer
 * registers them.
 *
 * <p>Authorization judges a request by the namespace in its path. A cluster-scoped resource
 * therefore has no path inside a namespace: the administrator of one namespace would reach it
 * there.
 */
final class ResourceRoutes {

    private static final Set<String> EVERYWHERE = Set.of("list", "watch");
    private static final List<String> OF_COLLECTIONS =
            List.of("list", "create", "deletecollection");
    private static final List<String> OF_OBJECTS = List.of("get", "update", "patch", "delete");

    private ResourceRoutes() {}

    /**
     * @throws ApiException NotFound where the kind has no such path, MethodNotAllowed where the
     *     path does not take the method
     */
    static void require(Kind kind, ApiRequest request) {
        RequestInfo info = request.info();
        if (!exists(kind, info)) {
            throw ApiException.unknownPath();
        }
        if (info.subresource().equals("proxy") && request.method().equals("OPTIONS")) {
            return; // the server behind answers it; the method has no verb of its own
        }
        boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
        if (!verbs(kind, info).contains(info.verb()) || (info.verb().equals("watch") && !reads)) {
            throw ApiException.methodNotAllowed();
        }
    }

    private static boolean exists(Kind kind, RequestInfo info) {
        if (info.verb().equals("proxy") || goesOn(info)) {
            return false;
        }
        return info.insideNamespace() == kind.namespaced()
                ? !verbs(kind, info).isEmpty()
                : kind.namespaced() && ofCollection(info) && kind.has("list");
    }

    /** Whether more follows a subresource that is no {@code proxy}. */
    private static boolean goesOn(RequestInfo info) {
        return !info.subresource().isEmpty()
                && !info.subresource().equals("proxy")
                && !info.path().replaceAll("/+$", "").endsWith("/" + info.subresource());
    }

    /** What the path takes; nothing where it does not exist. */
    private static List<String> verbs(Kind kind, RequestInfo info) {
        if (!info.subresource().isEmpty()) {
            Subresource subresource = kind.subresource(info.subresource());
            return subresource == null ? List.of() : subresource.verbs();
        }
        List<String> possible = ofCollection(info) ? OF_COLLECTIONS : OF_OBJECTS;
        boolean allNamespaces = kind.namespaced() && !info.insideNamespace();
        return kind.verbs().stream()
                .filter(verb -> verb.equals("watch") || possible.contains(verb))
                .filter(verb -> !allNamespaces || EVERYWHERE.contains(verb))
                .toList();
    }

    private static boolean ofCollection(RequestInfo info) {
        return info.subresource().isEmpty()
                && (info.name().isEmpty() || EVERYWHERE.contains(info.verb()));
    }
}
