package dev.kaptan.routing.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1beta1.ReferenceGrant;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;

/** Verifies that every ignored or rejected setting is reported with a reason. */
class ResolvedGatewayTest {

    private static final ReferenceGrant GRANT =
            Serialization.unmarshal(
                    """
                    apiVersion: gateway.networking.k8s.io/v1beta1
                    kind: ReferenceGrant
                    metadata: {name: x, namespace: other}
                    spec:
                      from:
                        - {group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: own}
                        - {group: gateway.networking.k8s.io, kind: Gateway, namespace: own}
                      to:
                        - {group: '', kind: Service, name: open}
                        - {group: '', kind: Secret}
                    """,
                    ReferenceGrant.class);

    /** A valid grant that permits nothing. */
    private static final ReferenceGrant EMPTY_GRANT =
            Serialization.unmarshal(
                    """
                    apiVersion: gateway.networking.k8s.io/v1beta1
                    kind: ReferenceGrant
                    metadata: {name: empty, namespace: third}
                    """,
                    ReferenceGrant.class);

    private static final GatewayReferenceResolver REFERENCES =
            new GatewayReferenceResolver(
                    List.of(EMPTY_GRANT, GRANT),
                    key -> key.name().equals("missing") ? null : service(key),
                    namespace -> Map.of());

    private static Service service(ObjectKey key) {
        return Serialization.unmarshal(
                """
                apiVersion: v1
                kind: Service
                metadata: {name: %s}
                spec:
                  type: %s
                  ports: [{port: 80}, {port: 81, appProtocol: kubernetes.io/h2c}]
                """
                        .formatted(
                                key.name(),
                                key.name().equals("external") ? "ExternalName" : "ClusterIP"),
                Service.class);
    }

    @ParameterizedTest
    @CsvSource({
        "'{name: a, port: 80}', ",
        "'{name: missing, port: 80}', BackendNotFound",
        "'{name: a, port: 82}', BackendNotFound",
        "'{name: a, port: 81}', ",
        "'{name: external, port: 80}', InvalidKind",
        "'{name: a, kind: Bucket, group: x.example}', InvalidKind",
        "'{name: open, port: 80, namespace: other}', ",
        "'{name: shut, port: 80, namespace: other}', RefNotPermitted",
        "'{name: open, port: 80, namespace: third}', RefNotPermitted"
    })
    void aBackendIsAServiceThatTheRouteMayReferTo(String reference, String reason) {
        var problems = route("[{backendRefs: [%s]}]".formatted(reference)).unresolved().toList();
        assertThat(problems.stream().map(GatewayProblem::reason))
                .isEqualTo(reason == null ? List.of() : List.of(reason));
    }

    @ParameterizedTest
    @CsvSource({
        "'{matches: [{path: {type: Exact, value: /a}}]}', ",
        "'{matches: [{path: {type: RegularExpression, value: /a.*}}]}', UnsupportedValue",
        "'{matches: [{path: {value: a}}]}', UnsupportedValue",
        "'{matches: [{headers: [{name: a, value: b, type: RegularExpression}]}]}',"
                + " UnsupportedValue",
        "'{matches: [{queryParams: [{name: a, value: b, type: New}]}]}', UnsupportedValue",
        "'{filters: [{type: ExtensionRef, extensionRef: {name: x}}]}', UnsupportedValue",
        "'{filters: [{type: URLRewrite}]}', UnsupportedValue",
        "'{filters: [{type: URLRewrite, urlRewrite: {}, requestRedirect: {}}]}', UnsupportedValue",
        "'{filters: [{type: RequestHeaderModifier, requestHeaderModifier: {}}]}', ",
        "'{filters: [{type: URLRewrite, urlRewrite: {}}, {type: URLRewrite, urlRewrite: {}}]}',"
                + " IncompatibleFilters",
        "'{filters: [{type: URLRewrite, urlRewrite: {}},"
                + " {type: RequestRedirect, requestRedirect: {}}]}', IncompatibleFilters",
        "'{matches: [{path: {type: Exact, value: /a}}], filters: [{type: URLRewrite, urlRewrite:"
            + " {path: {type: ReplacePrefixMatch, replacePrefixMatch: /}}}]}', UnsupportedValue",
        "'{filters: [{type: URLRewrite, urlRewrite: {path: {type: ReplaceFullPath,"
                + " replaceFullPath: \"/a b\"}}}]}', UnsupportedValue",
        "'{backendRefs: [{name: a, port: 80, filters: [{type: URLRewrite, urlRewrite: {}}]}]}',"
                + " UnsupportedValue",
        "'{filters: [{type: RequestHeaderModifier, requestHeaderModifier: {set: [{name:"
                + " content-length, value: \"9\"}]}}]}', UnsupportedValue",
        "'{timeouts: {request: soon}}', UnsupportedValue"
    })
    void aRuleWithAnUnsupportedFeatureIsNotServed(String rule, String reason) {
        var problem = route("[%s]".formatted(rule)).rules().getFirst().problem();
        assertThat(problem == null ? null : problem.reason()).isEqualTo(reason);
    }

    @Test
    void preventsHeaderInjectionThroughLineBreaks() {
        var plan =
                route(
                        """
                        [{filters: [{type: RequestHeaderModifier, requestHeaderModifier:
                          {set: [{name: a, value: "b\\nc: d"}]}}]}]
                        """);
        assertThat(plan.problems()).hasSize(1);
    }

    @Test
    void reportsFieldsThatHaveNoEffect() {
        assertThat(route("[{}, {retry: {attempts: 2}}]").ignored())
                .containsExactly("rules[1].retry");
    }

    private static ResolvedRoute route(String rules) {
        return ResolvedRoute.of(
                GatewayRoute.of(
                        Serialization.unmarshal(
                                """
                                apiVersion: gateway.networking.k8s.io/v1
                                kind: HTTPRoute
                                metadata: {name: r, namespace: own}
                                spec:
                                  rules: %s
                                """
                                        .formatted(rules.replace("\n", " ")),
                                HTTPRoute.class)),
                REFERENCES);
    }

    /** Covers conflicts, rejections and unresolved references. */
    @ParameterizedTest
    @CsvSource({
        "'{name: a, port: 80, protocol: HTTP}', , , ",
        "'{name: a, port: 80, protocol: SCTP}', , UnsupportedProtocol, ",
        "'{name: a, port: 1, protocol: HTTP}', ProtocolConflict, , ",
        "'{name: a, port: 2, protocol: HTTP}', HostnameConflict, , ",
        "'{name: a, port: 2, protocol: HTTP, hostname: h.example}', , , ",
        "'{name: a, port: 3, protocol: HTTPS}', , , InvalidCertificateRef",
        "'{name: a, port: 3, protocol: HTTPS, tls: {certificateRefs: [{name: s}]}}', , , ",
        "'{name: a, port: 3, protocol: HTTPS, tls: {certificateRefs: [{name: s, kind: X}]}}', , ,"
                + " InvalidCertificateRef",
        "'{name: a, port: 3, protocol: HTTPS, tls: {certificateRefs: [{name: s, namespace:"
                + " other}]}}', , , ",
        "'{name: a, port: 3, protocol: HTTPS, tls: {certificateRefs: [{name: s, namespace:"
                + " third}]}}', , , RefNotPermitted",
        "'{name: a, port: 3, protocol: HTTPS, tls: {options: {x: y}}}', , UnsupportedValue, ",
        "'{name: a, port: 80, protocol: HTTP, allowedRoutes: {kinds: [{kind: TCPRoute}]}}', , ,"
                + " InvalidRouteKinds"
    })
    void reportsWhyAListenerIsNotServed(
            String listener, String conflict, String rejection, String unresolved) {
        var plan =
                gateway(
                                """
                                  listeners:
                                    - %s
                                    - {name: x, port: 1, protocol: HTTPS}
                                    - {name: y, port: 2, protocol: HTTP}
                                """
                                        .formatted(listener))
                        .listeners()
                        .getFirst();
        assertThat(reason(plan.conflict())).isEqualTo(conflict);
        assertThat(reason(plan.rejection())).isEqualTo(rejection);
        assertThat(reason(plan.unresolved())).isEqualTo(unresolved);
    }

    @ParameterizedTest
    @CsvSource({
        "'addresses: [{value: 10.0.0.1}]', ",
        "'addresses: [{type: Hostname, value: a.example}]', UnsupportedAddress",
        "'infrastructure: {parametersRef: {group: a, kind: B, name: c}}', InvalidParameters",
        "'infrastructure: {labels: {a: b}}', ",
        "'tls: {frontend: {default: {validation: {caCertificateRefs: [{name: c}]}}}}', Invalid"
    })
    void reportsWhyAGatewayIsNotAccepted(String field, String reason) {
        assertThat(reason(gateway("  " + field).rejection())).isEqualTo(reason);
    }

    private static String reason(GatewayProblem problem) {
        return problem == null ? null : problem.reason();
    }

    private static ResolvedGateway gateway(String fields) {
        return ResolvedGateway.of(
                Serialization.unmarshal(
                        """
                        apiVersion: gateway.networking.k8s.io/v1
                        kind: Gateway
                        metadata: {name: g, namespace: own}
                        spec:
                          gatewayClassName: kaptan
                        %s
                        """
                                .formatted(fields),
                        Gateway.class),
                REFERENCES);
    }
}
