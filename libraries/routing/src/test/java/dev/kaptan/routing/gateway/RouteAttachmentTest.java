package dev.kaptan.routing.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;

/** Tests the Gateway API rules for attaching routes to listeners. */
class RouteAttachmentTest {

    private static final GatewayReferenceResolver REFERENCES =
            new GatewayReferenceResolver(
                    List.of(),
                    key -> null,
                    namespace -> namespace.equals("friends") ? Map.of("team", "a") : Map.of());

    private static final Gateway GATEWAY =
            Serialization.unmarshal(
                    """
                    apiVersion: gateway.networking.k8s.io/v1
                    kind: Gateway
                    metadata: {name: g, namespace: own}
                    spec:
                      gatewayClassName: kaptan
                      listeners:
                        - {name: same, port: 80, protocol: HTTP, hostname: same.example}
                        - name: all
                          port: 8080
                          protocol: http
                          hostname: '*.all.example'
                          allowedRoutes: {namespaces: {from: All}}
                        - name: some
                          port: 8081
                          protocol: HTTP
                          allowedRoutes:
                            namespaces: {from: Selector, selector: {matchLabels: {team: a}}}
                        - name: grpc
                          port: 8082
                          protocol: HTTP
                          allowedRoutes: {namespaces: {from: All}, kinds: [{kind: GRPCRoute}]}
                    """,
                    Gateway.class);

    /**
     * Each route has at most one hostname. The expected value is the accepting listeners or the
     * rejection reason.
     */
    @ParameterizedTest
    @CsvSource({
        "own, , , , same all",
        "own, same, , , same",
        "own, same, 80, , same",
        "own, same, 81, , NoMatchingParent",
        "own, none, , , NoMatchingParent",
        "own, , 8080, , all",
        "own, grpc, , , NotAllowedByListeners",
        "strangers, , , , all",
        "strangers, same, , , NotAllowedByListeners",
        "strangers, some, , , NotAllowedByListeners",
        "friends, , , , all some",
        "own, same, , same.example, same",
        "own, same, , '*.example', same",
        "own, same, , other.example, NoMatchingListenerHostname",
        "strangers, , , a.b.all.example, all",
        "strangers, , , '*.b.all.example', all",
        "strangers, , , all.example, NoMatchingListenerHostname"
    })
    void attachesRoutesByNamePortNamespaceKindAndHost(
            String namespace, String section, Integer port, String host, String expected) {
        var route =
                Serialization.unmarshal(
                        """
                        apiVersion: gateway.networking.k8s.io/v1
                        kind: HTTPRoute
                        metadata: {name: r, namespace: %s}
                        spec: {parentRefs: [{name: g, namespace: own}]}
                        """
                                .formatted(namespace),
                        HTTPRoute.class);
        var parent = route.getSpec().getParentRefs().getFirst();
        parent.setSectionName(section);
        parent.setPort(port);
        route.getSpec().setHostnames(host == null ? List.of() : List.of(host));
        var found =
                switch (RouteAttachment.of(
                        GatewayRoute.of(route),
                        parent,
                        ResolvedGateway.of(GATEWAY, REFERENCES),
                        REFERENCES)) {
                    case RouteAttachment.Rejected(GatewayProblem problem) -> problem.reason();
                    case RouteAttachment.Attached(var listeners) ->
                            String.join(
                                    " ",
                                    listeners.stream()
                                            .map(each -> each.listener().listener().getName())
                                            .toList());
                };
        assertThat(found).isEqualTo(expected);
    }

    /** Uses the specification's examples for listener and route hostnames. */
    @ParameterizedTest
    @CsvSource({
        "test.example.com, test.example.com, test.example.com",
        "test.example.com, '*.example.com', test.example.com",
        "'*.example.com', '*.example.com', '*.example.com'",
        "'*.example.com', foo.test.example.com, foo.test.example.com",
        "'*.example.com', example.com, ",
        "'*.example.com', test.example.net, ",
        "'*.example.com', test.example.com test.example.net, test.example.com",
        ", a.example, a.example"
    })
    void usesOnlyHostnamesCommonToListenerAndRoute(String listener, String route, String expected) {
        assertThat(HostnameMatcher.intersect(listener, List.of(route.split(" "))))
                .isEqualTo(expected == null ? List.of() : List.of(expected.split(" ")));
    }

    @Test
    void matchesTheExactHostFirstThenTheNearestWildcard() {
        assertThat(HostnameMatcher.patternsMatching("a.b.example"))
                .containsExactly("a.b.example", "*.b.example", "*.example", "");
    }

    /** A header can contain 16,000 dots, and one wildcard name per dot would exhaust memory. */
    @Test
    void aHostTooLongForDnsMatchesNoHostname() {
        assertThat(HostnameMatcher.patternsMatching("a.".repeat(16_000))).containsExactly("");
    }
}
