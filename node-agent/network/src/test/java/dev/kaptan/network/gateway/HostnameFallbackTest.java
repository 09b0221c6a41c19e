package dev.kaptan.network.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.routing.gateway.BackendTlsPolicies;
import dev.kaptan.routing.gateway.GatewayReferenceResolver;
import dev.kaptan.routing.gateway.GatewayRoute;
import dev.kaptan.routing.gateway.ResolvedGateway;
import dev.kaptan.routing.gateway.ResolvedRoute;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.BackendTLSPolicy;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.netty.handler.codec.http.DefaultHttpHeaders;

import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tests that what a Gateway cannot serve for a hostname does not go to a broader one. */
class HostnameFallbackTest {

    private static final Service SERVICE =
            Serialization.unmarshal("spec: {ports: [{port: 80}]}", Service.class);
    private static final GatewayReferenceResolver REFERENCES =
            new GatewayReferenceResolver(List.of(), _ -> SERVICE, _ -> Map.of());
    private static final String GATEWAY =
            """
            metadata: {name: g, namespace: infra}
            spec:
              listeners:
              - {name: all, port: 80, protocol: HTTP, allowedRoutes: {namespaces: {from: All}}}
              - {name: invalid, port: 80, protocol: HTTP, hostname: invalid.example, tls: {}}
            """;

    private final List<ResolvedRoute> routes = new ArrayList<>();
    private final List<BackendTLSPolicy> policies = new ArrayList<>();
    private final ConfigMap authority =
            new ConfigMapBuilder()
                    .addToData(
                            "ca.crt",
                            "-----BEGIN CERTIFICATE-----\nAAAA=A\n-----END CERTIFICATE-----\n")
                    .build();

    @Test
    void unmatchedPathsOfAHostnameStayInItsNamespaces() {
        route("other", "", "/");
        route("other", "'*.example'", "/");
        route("shop", "shop.example", "/login");
        route("shop", "", "/assets");

        assertThat(result("shop.example", "/cart")).isEqualTo("404");
        assertThat(result("shop.example", "/assets")).isEqualTo("shop");
        assertThat(result("blog.example", "/cart")).isEqualTo("other");
    }

    @Test
    void anInvalidListenerKeepsItsHostname() {
        route("other", "", "/");

        assertThat(result("invalid.example", "/")).isEqualTo("404");
    }

    @Test
    void aListenerWithoutACertificateDoesNotGetABroaderOne() {
        var port =
                new GatewayListeners.PortConfig.Https(
                        _ -> null, Map.of(), Set.of("a.example", "*.example"));

        assertThat(port.listenerOf("a.example")).containsExactly("a.example");
        assertThat(port.listenerOf("b.example")).containsExactly("*.example");
    }

    @Test
    void aDamagedPolicyOrAuthorityAffectsOnlyItsRoute() {
        route("other", "", "/");
        route("shop", "shop.example", "/");
        route("blog", "blog.example", "/");
        policy("shop", "");
        policy(
                "blog",
                "validation: {hostname: a, caCertificateRefs: [{kind: ConfigMap, name: ca}]}");

        assertThat(result("shop.example", "/")).isEqualTo("404");
        assertThat(result("blog.example", "/")).isEqualTo("500");
        assertThat(result("third.example", "/")).isEqualTo("other");
    }

    private void policy(String namespace, String validation) {
        policies.add(
                Serialization.unmarshal(
                        """
                        metadata: {name: p, namespace: %s}
                        spec:
                          targetRefs: [{kind: Service, name: web}]
                          %s
                        """
                                .formatted(namespace, validation),
                        BackendTLSPolicy.class));
    }

    private void route(String namespace, String hostnames, String path) {
        var route =
                Serialization.unmarshal(
                        """
                        metadata: {name: r%d, namespace: %s}
                        spec:
                          parentRefs: [{name: g, namespace: infra}]
                          hostnames: [%s]
                          rules: [{matches: [{path: {type: PathPrefix, value: %s}}], backendRefs: [{name: web, port: 80}]}]
                        """
                                .formatted(routes.size(), namespace, hostnames, path),
                        HTTPRoute.class);
        routes.add(ResolvedRoute.of(GatewayRoute.of(route), REFERENCES));
    }

    /** Returns the namespace that gets the request, or the status of its rejection. */
    private String result(String host, String path) {
        var gateway =
                ResolvedGateway.of(Serialization.unmarshal(GATEWAY, Gateway.class), REFERENCES);
        var decision =
                GatewayPortRouter.of(
                                gateway,
                                routes,
                                REFERENCES,
                                new BackendTlsPolicies(policies, _ -> authority),
                                _ -> 0,
                                ObjectIsolation.logging("test"))
                        .get(80)
                        .route(
                                new IncomingRequest(
                                        "GET",
                                        host,
                                        path,
                                        null,
                                        new DefaultHttpHeaders(),
                                        false,
                                        InetAddress.getLoopbackAddress()));
        return decision instanceof RoutingDecision.Forward forward
                ? forward.serviceBackend().service().namespace()
                : "" + ((RoutingDecision.Reject) decision).status();
    }
}
