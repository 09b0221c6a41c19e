package dev.kaptan.controller.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.controller.simulation.SimulatedCluster;
import dev.kaptan.helpers.YieldingFieldManager;

import io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRuleBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Instant;
import java.util.List;

/** Tests the CEL rules of the bundled CRDs. Upstream's CRDs refuse the same objects. */
class GatewayApiCrdsTest {
    private static final String API = "gateway.networking.k8s.io/v1";
    private static SimulatedCluster cluster;

    /** Creates the CRDs as a user, so that the server compiles the rules and checks their cost. */
    @BeforeAll
    static void start() throws Exception {
        cluster = new SimulatedCluster(Instant.parse("2026-01-01T00:00:00Z"));
        for (var kind : GatewayApiCrds.KINDS) {
            var created =
                    cluster.client
                            .resource(
                                    GatewayApiCrds.read(
                                            kind, cluster.client.getKubernetesSerialization()))
                            .create();
        }
        cluster.eventually(
                "the CRDs",
                () -> cluster.client.getApiResources(API),
                list ->
                        list != null
                                && list.getResources().stream()
                                                .filter(each -> !each.getName().contains("/"))
                                                .count()
                                        == GatewayApiCrds.KINDS.size());
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    HTTPRoute | parentRefs: [{name: g, sectionName: a}, {name: g%s}] | , sectionName: b | "" | different sectionName
                    GRPCRoute | parentRefs: [{name: g}, {name: g%s}] | , namespace: other | , port: 80 | different sectionName
                    HTTPRoute | rules: [{backendRefs: [{name: a%s}]}] | , kind: Bucket | "" | needs a port
                    TCPRoute | rules: [{backendRefs: [{name: a%s}]}] | , port: 1 | "" | needs a port
                    UDPRoute | rules: [{backendRefs: [{name: a%s}]}] | , port: 1 | "" | needs a port
                    HTTPRoute | rules: [{matches: [{path: {value: '%s'}}]}] | /a%20b/(c) | a | start with /
                    HTTPRoute | rules: [{matches: [{path: {value: '%s'}}]}] | /.well-known | /a/.. | dot segment
                    HTTPRoute | rules: [{matches: [{path: {type: %s, value: '/a//b'}}]}] | RegularExpression | Exact | empty segment
                    HTTPRoute | rules: [{filters: [{type: %s, urlRewrite: {}}]}] | URLRewrite | CORS | if and only if
                    HTTPRoute | rules: [{filters: [{type: CORS, cors: {}}%s]}] | "" | , {type: CORS, cors: {}} | may be repeated
                    HTTPRoute | rules: [{filters: [{type: CORS, cors: {allowMethods: ['*'%s]}}]}] | "" | , GET | only entry
                    HTTPRoute | rules: [{filters: [{type: RequestRedirect, requestRedirect: {}}%s]}] | "" | , {type: URLRewrite, urlRewrite: {}} | exclude each other
                    HTTPRoute | rules: [{filters: [{type: RequestRedirect, requestRedirect: {}}]%s}] | "" | , backendRefs: [{name: a, port: 1}] | cannot have backendRefs
                    HTTPRoute | rules: [{matches: [{path: {type: %s}}], filters: [{type: URLRewrite, urlRewrite: {path: {type: ReplacePrefixMatch, replacePrefixMatch: /a}}}]}] | PathPrefix | Exact | exactly one match
                    HTTPRoute | rules: [{filters: [{type: RequestMirror, requestMirror: {backendRef: {name: a, port: 1}, fraction: {numerator: %s}}}]}] | 100 | 101 | greater than 1
                    HTTPRoute | rules: [{timeouts: {request: %s, backendRequest: 2s}}] | 0s | 1s | not be longer
                    GRPCRoute | rules: [{matches: [{method: {service: %s}}]}] | a.B | a/B | identifiers
                    TLSRoute | hostnames: [%s], rules: [{backendRefs: [{name: a, port: 1}]}] | a.example | 10.0.0.1 | IP address
                    Gateway | gatewayClassName: c, listeners: [{name: a, port: 1, protocol: TCP}, {name: b, port: 1, protocol: %s}] | UDP | TCP | must differ
                    Gateway | gatewayClassName: c, listeners: [{name: a, port: 1, protocol: %s, tls: {mode: Passthrough}}] | TLS | HTTPS | mode Terminate
                    Gateway | gatewayClassName: c, listeners: [{name: a, port: 1, protocol: HTTP}], infrastructure: {labels: {%s: a}} | a.example/b | a/b/c | qualified name
                    ListenerSet | parentRef: {name: g}, listeners: [{name: a, port: 1, protocol: %s, hostname: a.example}] | HTTP | UDP | no hostname
                    BackendTLSPolicy | targetRefs: [{group: '', kind: Service, name: a}], validation: {hostname: a%s} | , wellKnownCACertificates: System | "" | exactly one
                    """)
    void refusesAnInvalidSpec(
            String kind, String spec, String valid, String invalid, String message) {
        var accepted =
                cluster.client.resource(manifest(kind, spec.formatted(valid))).dryRun().create();
        assertThatThrownBy(() ->
                        cluster.client
                                .resource(manifest(kind, spec.formatted(invalid)))
                                .dryRun()
                                .create())
                .isInstanceOfSatisfying(
                        KubernetesClientException.class,
                        e -> assertThat(e.getStatus().getMessage()).contains(message));
    }

    @Test
    void theControllerOfAClassCannotChange() {
        var resource =
                cluster.client.resource(manifest("GatewayClass", "controllerName: a.example/a"));
        var created = resource.create();
        var merge = PatchContext.of(PatchType.JSON_MERGE);
        var described = resource.patch(merge, "{\"spec\": {\"description\": \"a\"}}");
        assertThatThrownBy(() ->
                        resource.patch(merge, "{\"spec\": {\"controllerName\": \"a.example/b\"}}"))
                .hasMessageContaining("cannot be changed");
    }

    /** Compiling them would slow down every start. */
    @Test
    void theServerDoesNotCompileTheRulesOfABundledCrdAsItIsCreated() {
        var crd = GatewayApiCrds.read("tcproutes", cluster.client.getKubernetesSerialization());
        crd.getMetadata().setName("tcproutes.a.example");
        crd.getSpec().setGroup("a.example");
        crd.getSpec()
                .getVersions()
                .getFirst()
                .getSchema()
                .getOpenAPIV3Schema()
                .setXKubernetesValidations(
                        List.of(new ValidationRuleBuilder().withRule("self.missing").build()));
        assertThatThrownBy(
                        () -> cluster.client.resource(crd).fieldManager("user").serverSideApply())
                .hasMessageContaining("compilation failed");
        assertThat(
                        cluster.client
                                .resource(crd)
                                .fieldManager(YieldingFieldManager.NAME)
                                .serverSideApply())
                .isNotNull();
    }

    private static String manifest(String kind, String spec) {
        return "apiVersion: %s\nkind: %s\nmetadata: {namespace: default, name: a}\nspec: {%s}"
                .formatted(API, kind, spec);
    }
}
