package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.TestServer.Call;
import dev.kaptan.api.engine.authorization.PermissionChecker;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.User;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Requests every discovered route as users with permissions in one namespace, everywhere or
 * nowhere.
 */
class ResourceRoutesTest {

    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1";
    private static final User OWNER = User.of("owner", User.AUTHENTICATED_GROUP);
    private static final User READER = User.of("reader", User.AUTHENTICATED_GROUP);
    private static final User ANONYMOUS = User.of("stranger", User.AUTHENTICATED_GROUP);

    private static TestServer cluster;

    /** The outcome of a request. */
    enum RouteOutcome {
        FORBIDDEN,
        NO_SUCH_PATH,
        NO_SUCH_METHOD,
        SERVED
    }

    /** A resource, or a subresource in the form parent/name. */
    record Route(String root, String name, boolean namespaced, List<String> verbs) {

        /**
         * Returns the path of the collection or of one object, in the namespace if one is given.
         */
        String path(String namespace, boolean ofObject) {
            String[] parts = name.split("/", 2);
            String place = namespace.isEmpty() ? "" : "/namespaces/" + namespace;
            String path = root + place + "/" + parts[0];
            return parts.length == 2
                    ? path + "/none/" + parts[1]
                    : ofObject ? path + "/none" : path;
        }

        @Override
        public String toString() {
            return root + " " + name;
        }
    }

    @BeforeAll
    static void start() {
        cluster = new TestServer();
        cluster.post(
                RBAC + "/clusterroles",
                "{\"metadata\":{\"name\":\"everything\"},\"rules\":[{\"apiGroups\":[\"*\"],\"resources\":[\"*\"],\"verbs\":[\"*\"]}]}");
        bind("owner", "everything");
        bind("reader", "view");
        List.of("clusterroles", "rolebindings").forEach(plural -> cluster.get(RBAC + "/" + plural));
    }

    private static void bind(String user, String role) {
        cluster.post(
                RBAC + "/namespaces/default/rolebindings",
                "{\"metadata\":{\"name\":\"%s\"},\"roleRef\":{\"apiGroup\":\"rbac.authorization.k8s.io\",\"kind\":\"ClusterRole\",\"name\":\"%s\"},\"subjects\":[{\"kind\":\"User\",\"name\":\"%s\"}]}"
                        .formatted(user, role, user));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    static Stream<Route> routes() {
        try (var server = new TestServer()) {
            var routes = new ArrayList<Route>(routes(server, "/api/v1"));
            for (JsonNode group : server.get("/apis").path("groups")) {
                for (JsonNode version : group.path("versions")) {
                    routes.addAll(routes(server, "/apis/" + Json.text(version, "groupVersion")));
                }
            }
            return routes.stream();
        }
    }

    private static List<Route> routes(TestServer server, String root) {
        return server.get(root)
                .path("resources")
                .valueStream()
                .map(resource ->
                        new Route(
                                root,
                                Json.text(resource, "name"),
                                resource.path("namespaced").asBoolean(),
                                resource.path("verbs")
                                        .valueStream()
                                        .map(JsonNode::asString)
                                        .toList()))
                .toList();
    }

    /** Sends a request like the gateway: authorizes it first, then serves it. */
    private static RouteOutcome send(User user, String verb, String path) {
        String method =
                switch (verb) {
                    case "create" -> "POST";
                    case "update" -> "PUT";
                    case "patch" -> "PATCH";
                    case "delete", "deletecollection" -> "DELETE";
                    default -> "GET";
                };
        String query = verb.equals("watch") ? "watch=true" : "dryRun=All";
        var parameters =
                new QueryParameters(Map.of(query.split("=")[0], List.of(query.split("=")[1])));
        var info = RequestInfoFactory.parse(method, path, parameters);
        if (new PermissionChecker(cluster.server.authorizer()).denial(user, info) != null) {
            return RouteOutcome.FORBIDDEN;
        }
        return outcome(call(method, path + "?" + query, "[]").as(user));
    }

    private static RouteOutcome outcome(Call call) {
        try {
            cluster.send(call);
            return RouteOutcome.SERVED;
        } catch (ApiException e) {
            return switch (e.code()) {
                case 405 -> RouteOutcome.NO_SUCH_METHOD;
                case 404 ->
                        e.getMessage().equals(ApiException.unknownPath().getMessage())
                                ? RouteOutcome.NO_SUCH_PATH
                                : RouteOutcome.SERVED;
                default -> RouteOutcome.SERVED;
            };
        }
    }

    private static boolean ofObject(String verb) {
        return List.of("get", "update", "patch", "delete").contains(verb);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("routes")
    void servesNamespaceOwnersTheirNamespacedResources(Route route) {
        for (String verb : route.verbs) {
            boolean ofObject = ofObject(verb);
            assertThat(send(OWNER, verb, route.path("default", ofObject)))
                    .as("%s in the namespace", verb)
                    .isEqualTo(route.namespaced ? RouteOutcome.SERVED : RouteOutcome.NO_SUCH_PATH);
            assertThat(send(OWNER, verb, route.path("kube-system", ofObject)))
                    .as("%s in another namespace", verb)
                    .isIn(RouteOutcome.FORBIDDEN, misplaced(route));
            assertThat(send(OWNER, verb, route.path("", ofObject)))
                    .as("%s in the cluster", verb)
                    .isIn(RouteOutcome.FORBIDDEN, outcomeForAnyUser(route));
        }
    }

    /** All authenticated users may create self-subject reviews. */
    private static RouteOutcome outcomeForAnyUser(Route route) {
        return route.name.startsWith("selfsubject") ? RouteOutcome.SERVED : RouteOutcome.FORBIDDEN;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("routes")
    void readersCannotWriteAndUnauthorizedUsersCannotRead(Route route) {
        for (String verb : route.verbs) {
            String path = route.path("default", ofObject(verb));
            assertThat(send(ANONYMOUS, verb, path))
                    .as(verb)
                    .isIn(RouteOutcome.FORBIDDEN, misplaced(route));
            if (!List.of("get", "list", "watch").contains(verb)) {
                assertThat(send(READER, verb, path))
                        .as(verb)
                        .isIn(RouteOutcome.FORBIDDEN, misplaced(route));
            }
        }
    }

    private static RouteOutcome misplaced(Route route) {
        return route.name.startsWith("selfsubject")
                ? RouteOutcome.NO_SUCH_PATH
                : RouteOutcome.FORBIDDEN;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("routes")
    void servesEachRouteOnlyInItsOwnScope(Route route) {
        for (String verb : route.verbs) {
            String inside = route.path("default", ofObject(verb));
            String outside = route.path("", ofObject(verb));
            assertThat(send(TestServer.ADMIN, verb, route.namespaced ? inside : outside))
                    .as(verb)
                    .isEqualTo(RouteOutcome.SERVED);
            assertThat(send(TestServer.ADMIN, verb, route.namespaced ? outside : inside))
                    .as("%s in the wrong place", verb)
                    .isEqualTo(misplaced(route, verb));
        }
    }

    /** The all-namespaces list path exists, so other methods find that path too. */
    private static RouteOutcome misplaced(Route route, String verb) {
        if (!route.namespaced || ofObject(verb) || !route.verbs.contains("list")) {
            return RouteOutcome.NO_SUCH_PATH;
        }
        return verb.equals("list") || verb.equals("watch")
                ? RouteOutcome.SERVED
                : RouteOutcome.NO_SUCH_METHOD;
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource({
        "GET,/api/v1/namespaces/default/namespaces",
        "GET,/api/v1/namespaces/default/namespaces/default",
        "DELETE,/api/v1/namespaces/default/namespaces/kube-system",
        "PUT,/api/v1/namespaces/default/namespaces/kube-system/finalize",
        "GET,/api/v1/watch/namespaces/default/namespaces",
        "GET,/api/v1/watch/namespaces/default/nodes",
        "GET,/api/v1/proxy/namespaces/default/pods/p",
        "GET,/api/v1/namespaces/default/pods/p/log/more"
    })
    void hidesOtherNamespacesFromTheOwnerOfOne(String method, String path) {
        assertThat(outcome(call(method, path, "{}").as(OWNER)))
                .isEqualTo(RouteOutcome.NO_SUCH_PATH);
    }

    @Test
    void namespaceOwnersCanAccessTheNamespaceObject() {
        assertThat(send(OWNER, "get", "/api/v1/namespaces/default")).isEqualTo(RouteOutcome.SERVED);
        assertThat(send(OWNER, "get", "/api/v1/namespaces/kube-system"))
                .isEqualTo(RouteOutcome.FORBIDDEN);
    }
}
